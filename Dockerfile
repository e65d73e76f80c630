# The program in a container: docker build -t demoapp . && docker run --rm -p 8080:8080 demoapp
# For two kinds of machine at once: docker buildx build --platform linux/amd64,linux/arm64 --build-arg COMMIT="$(git rev-parse HEAD)" .
# Bases are named by exact versions, not by digests: where this was written no registry could be asked for them. A pipeline pins them:
#   docker buildx imagetools inspect mcr.microsoft.com/dotnet/runtime-deps:10.0.12-noble-chiseled --format '{{.Manifest.Digest}}'
#   docker build --build-arg BASE=mcr.microsoft.com/dotnet/runtime-deps@sha256:… …
ARG NODE=docker.io/library/node:22.21.1-bookworm-slim
ARG SDK=mcr.microsoft.com/dotnet/sdk:10.0.401-noble
ARG BASE=mcr.microsoft.com/dotnet/runtime-deps:10.0.12-noble-chiseled

# The browser libraries are fetched in a stage of their own, so that neither npm nor the SDK is in what runs.
FROM --platform=$BUILDPLATFORM ${NODE} AS libraries
WORKDIR /libraries
COPY package.json package-lock.json .npmrc ./
RUN npm ci --ignore-scripts --no-audit --no-fund

# On the builder's own kind of machine, whichever kind it is built for. The runtime comes with the program (Image.pubxml).
FROM --platform=$BUILDPLATFORM ${SDK} AS build
ARG TARGETARCH
WORKDIR /source
# What restore reads first: the packages stay cached until one of these changes.
COPY global.json Directory.Build.props Directory.Packages.props BannedSymbols.txt .editorconfig ./
COPY src/DemoApp/DemoApp.csproj src/DemoApp/WebAssets.targets src/DemoApp/ReadyToRun.targets src/DemoApp/UpToDateCheck.targets \
     src/DemoApp/Runtime.props src/DemoApp/Tool.props src/DemoApp/
COPY src/DemoApp.Lab/DemoApp.Lab.csproj src/DemoApp.Lab/
COPY src/DemoApp.Lab.KubeApi/DemoApp.Lab.KubeApi.csproj src/DemoApp.Lab.KubeApi/
COPY src/DemoApp.Lab.Database/DemoApp.Lab.Database.csproj src/DemoApp.Lab.Database/
COPY src/DemoApp/Properties/PublishProfiles src/DemoApp/Properties/PublishProfiles
COPY src/DemoApp.Lab.KubeApi/Schemas/Descriptions.targets src/DemoApp.Lab.KubeApi/Schemas/
COPY supply/locks supply/locks
# Docker says amd64 where .NET says x64.
RUN printf '%s\n' -p:PublishProfile=Image "-p:RuntimeIdentifier=linux-${TARGETARCH}" | sed s/amd64/x64/ >/image.rsp \
    && dotnet restore src/DemoApp --locked-mode @/image.rsp
COPY package.json package-lock.json .npmrc appsettings.json ./
COPY --from=libraries /libraries/node_modules node_modules
COPY wwwroot wwwroot
COPY k8s k8s
COPY docs/settings.md docs/
COPY src src
ARG COMMIT=
RUN dotnet publish src/DemoApp --configuration Release --no-restore --output /program @/image.rsp \
      -p:RequireClientLibraries=true -p:ContinuousIntegrationBuild=true -p:SourceRevisionId=${COMMIT} \
    && mkdir /empty

# No shell, no package manager, and not root.
FROM ${BASE}
WORKDIR /program
COPY --from=build --chown=1654:1654 /empty /data
COPY --from=build /program .
# Numbers, not names: Kubernetes can tell from them that it is not root.
USER 1654:1654
# Presenter__Passcode=random: made at each start and printed, where none is given. Only /data is written; the rest may be read-only.
ENV ASPNETCORE_HTTP_PORTS=8080 Lab__DataDirectory=/data Report__Directory=/data/reports Presenter__Passcode=random DOTNET_EnableDiagnostics=0
VOLUME /data
EXPOSE 8080
STOPSIGNAL SIGTERM
ENTRYPOINT ["./DemoApp"]
