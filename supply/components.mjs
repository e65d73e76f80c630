// What the program is shipped with: the packages of its lock files, with their hashes, licences and what they in turn need.
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";

/** Compilers' and analyzers' packages: they judge the sources and are in nothing that is shipped. */
const BUILD_ONLY = new Set(["Microsoft.CodeAnalysis.BannedApiAnalyzers"]);

/** These packages have neither an expression nor a licence file, so an archive would lack their terms. Each text was read. */
const LICENCE_AT = new Map([["https://github.com/bolorundurowb/dotenv.net/blob/master/LICENSE", "MIT"]]);

/** root: the repository; packages: NuGet's folder, of which the nuspecs tell the licences. */
export function components(root, packages) {
  return [...nuget(root, packages), ...npm(root)].sort((a, b) => (a.purl < b.purl ? -1 : 1));
}

function nuget(root, packages) {
  const lock = JSON.parse(readFileSync(join(root, "src/DemoApp/packages.lock.json"), "utf8"));
  const all = Object.assign({}, ...Object.values(lock.dependencies));
  const shipped = Object.entries(all).filter(([name, entry]) => entry.type !== "Project" && !BUILD_ONLY.has(name));
  const purls = new Map(shipped.map(([name, entry]) => [name.toLowerCase(), `pkg:nuget/${name}@${entry.resolved}`]));
  return shipped.map(([name, entry]) => ({
    name, version: entry.resolved, purl: purls.get(name.toLowerCase()),
    sha512: Buffer.from(entry.contentHash, "base64").toString("hex"),
    ...nuspec(packages, name, entry.resolved),
    needs: Object.keys(entry.dependencies ?? {}).map((other) => purls.get(other.toLowerCase())).filter(Boolean),
  }));
}

/** The expression where there is one; else the address of the text, which only a person can judge. */
export function nuspec(packages, name, version) {
  const id = name.toLowerCase();
  const file = join(packages, id, version.toLowerCase(), `${id}.nuspec`);
  if (!existsSync(file)) return { licence: null, licenceUrl: null };
  const text = readFileSync(file, "utf8");
  const expression = /<license type="expression">([^<]+)<\/license>/.exec(text)?.[1].trim() ?? null;
  const url = /<licenseUrl>([^<]+)<\/licenseUrl>/.exec(text)?.[1].trim() ?? null;
  const known = /licenses\.nuget\.org\/([^/?]+)$/.exec(url ?? "")?.[1] ?? LICENCE_AT.get(url ?? "") ?? null;
  const file2 = /<license type="file">([^<]+)<\/license>/.exec(text)?.[1].trim() ?? null;
  const copyright = (/<copyright>([^<]+)</.exec(text) ?? /<authors>([^<]+)</.exec(text))?.[1].trim();
  return { licence: expression ?? known, licenceUrl: file2 ? `the package's ${file2}` : url, copyright };
}

/** The browser gets what the pages name, not what the library needs in Node: those that are named directly. */
function npm(root) {
  const lock = JSON.parse(readFileSync(join(root, "package-lock.json"), "utf8"));
  return Object.keys(lock.packages[""].dependencies).map((name) => {
    const entry = lock.packages[`node_modules/${name}`];
    return {
      name, version: entry.version, purl: `pkg:npm/${name.replace("@", "%40")}@${entry.version}`,
      sha512: Buffer.from(entry.integrity.replace("sha512-", ""), "base64").toString("hex"), licence: entry.license ?? null, licenceUrl: null, needs: [],
    };
  });
}
