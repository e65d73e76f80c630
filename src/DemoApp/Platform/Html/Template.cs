using DemoApp.Platform.Assets;
using DemoApp.Platform.Targets;
using RazorSlices;

namespace DemoApp.Platform.Html;

/// <summary>The base class of a Razor template without a model.</summary>
internal abstract class Template : RazorSlice
{
    /// <summary>The request's path base, such as <c>/demo</c>, or "". Every link to the application starts with it.</summary>
    protected string Root => HttpContext!.Request.PathBase.Value ?? "";

    /// <summary>Every link to a file of wwwroot starts with this, so that browsers cache the file until an upgrade.</summary>
    protected string Assets => Root + HttpContext!.Features.Get<WebAssets>()?.Prefix;

    /// <inheritdoc cref="TeamName.GetTitlePrefix"/>
    protected string TitlePrefix => HttpContext.GetTitlePrefix();
}

/// <summary>
/// The base class of a Razor template with a model. RazorSlices generates a public factory for each template, so a model class has to be
/// public. Its members can be internal.
/// </summary>
internal abstract class Template<TModel> : RazorSlice<TModel>
{
    /// <inheritdoc cref="Template.Root"/>
    protected string Root => HttpContext!.Request.PathBase.Value ?? "";

    /// <inheritdoc cref="TeamName.GetTitlePrefix"/>
    protected string TitlePrefix => HttpContext.GetTitlePrefix();

    /// <inheritdoc cref="Template.Assets"/>
    protected string Assets => Root + HttpContext!.Features.Get<WebAssets>()?.Prefix;
}
