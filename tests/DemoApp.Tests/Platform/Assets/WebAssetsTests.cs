using DemoApp.Platform.Assets;
using Microsoft.Extensions.FileProviders;
using Xunit;

namespace DemoApp.Tests.Platform.Assets;

public sealed class WebAssetsTests : IDisposable
{
    private readonly DirectoryInfo folder = Directory.CreateTempSubdirectory("demoapp-assets-");

    public void Dispose() => folder.Delete(recursive: true);

    [Fact]
    public void Version_ChangesWithAnyNameOrContent_AndWithNothingElse()
    {
        Write("css/a.css", "a");
        var first = Read().Version;
        File.SetLastWriteTimeUtc(Path.Combine(folder.FullName, "css/a.css"), DateTime.UnixEpoch);
        Assert.Equal(first, Read().Version);
        // wwwroot/js/shared/root.js knows the version by this pattern.
        Assert.Matches("^[0-9a-f]{10}$", first);

        Write("css/a.css", "b");
        var edited = Read().Version;
        File.Move(Path.Combine(folder.FullName, "css/a.css"), Path.Combine(folder.FullName, "css/b.css"));

        Assert.Distinct([first, edited, Read().Version]);
    }

    [Fact]
    public void Imports_AreFollowedAtAnyDepth_ButNotLazyOnesOrTypes()
    {
        Write("js/page/a.js", """
            import {
              b,
            } from "../shared/b.js";
            import './c.js';
            /** @import { T } from "./types.js" */
            import("./lazy.js");
            """);
        Write("js/shared/b.js", "import { a } from '../page/a.js';\nimport { d } from './d.js';");

        Assert.Equal<string>(["/js/page/a.js", "/js/shared/b.js", "/js/page/c.js", "/js/shared/d.js"], Read().WithImports("/js/page/a.js"));
    }

    private WebAssets Read()
    {
        using var files = new PhysicalFileProvider(folder.FullName);
        var assets = new WebAssets(files);
        return assets;
    }

    private void Write(string path, string text)
    {
        var file = new FileInfo(Path.Combine(folder.FullName, path));
        file.Directory!.Create();
        File.WriteAllText(file.FullName, text);
    }
}
