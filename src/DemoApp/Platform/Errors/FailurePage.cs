using System.Globalization;
using System.Text;
using System.Text.Encodings.Web;

namespace DemoApp.Platform.Errors;

/// <summary>The fail page: complete HTML that asks nobody, in the shop's frame. Its module shows the pods and returns by itself.</summary>
internal static class FailurePage
{
    private const int ShortName = 20;

    /// <param name="notice">What everybody is to read just now; null: nothing.</param>
    public static FailureMarkup Render(Failure failure, IReadOnlyList<string> otherSites, string? notice = null) => new(
        Encoding.UTF8.GetBytes(ToTheTime(failure)),
        Encoding.UTF8.GetBytes($"""
            "><header class="frame-head">
            <a class="brand" href="/"><svg viewBox="0 0 20 20" aria-hidden="true"><circle cx="10" cy="5" r="4"/><circle cx="4.5" cy="14.5" r="4"/>
            <circle class="ring" cx="15.5" cy="14.5" r="3.2"/></svg>Quorum Supply</a>{(failure.IsOutage ? Served(failure) : "")}
            <p class="notice" id="notice">{Text(notice ?? "")}</p></header>
            <main class="blow" id="main">
            <h1><span class="code">{failure.Status}<span class="visually-hidden">: </span></span><span class="title">{Text(failure.Title)}</span></h1>
            {(failure.IsOutage ? Outage(failure) : Other(failure))}
            </main>
            {(failure.IsOutage ? Beneath(failure, otherSites) : "")}
            <footer class="frame-foot"><span>trace <code>
            """),
        Encoding.UTF8.GetBytes($"""
            </code></span><span>{failure.At.ToString("yyyy-MM-dd HH:mm:ss 'UTC'", CultureInfo.InvariantCulture)}</span><a href="/admin">Clusters</a></footer>
            </body></html>

            """));

    private static string ToTheTime(Failure failure) => $"""
        <!doctype html>
        <html lang="en"><head><meta charset="utf-8">
        <meta name="viewport" content="width=device-width, initial-scale=1">
        <meta name="color-scheme" content="light dark">
        <meta name="robots" content="noindex">
        <meta name="description" content="What failed, and what happens next.">
        <title>{failure.Status}: {Text(failure.Title)}</title>
        <link rel="icon" href="/images/quorum.svg" type="image/svg+xml">
        <link rel="stylesheet" href="/css/tokens.css"><link rel="stylesheet" href="/css/base.css">
        <link rel="stylesheet" href="/css/failure.css"><link rel="stylesheet" href="/css/away.css">
        {(failure.IsOutage ? Returning(failure) : "")}</head>
        <body class="failure" data-kind="{failure.Kind}" data-site="{Text(failure.Site ?? "")}" data-at="
        """;

    /// <summary>Back to the shop, also without script. A form is offered by its button; a refresh would lose it.</summary>
    private static string Returning(Failure failure) =>
        (failure.FormAction is null ? """<noscript><meta http-equiv="refresh" content="3"></noscript>""" : "")
        + """<script type="module" src="/js/shop/failure.js"></script>""";

    /// <summary>The one word for it on every screen.</summary>
    private static string State(Failure failure) => failure.Kind == FailureKind.NoAnswer ? "Silent" : "Down";

    private static string Served(Failure failure)
    {
        var state = State(failure);
        return $"""
            <p class="served"><span class="state" data-state="{state}">{state}</span>
            <span class="soft"><code>{Text(failure.Site!)}</code> via <code>{Text(failure.Service!)}</code></span></p>
            """;
    }

    private static string Other(Failure failure) => $"""
        <p class="sentence">{Sentence(failure)}</p>
        <p><a class="button-quiet" href="/">Back to the shop</a></p>
        """;

    private static string Outage(Failure failure)
    {
        var (since, seconds) = (failure.Since!.Value, (int)(failure.At - failure.Since.Value).TotalSeconds);
        var iso = since.UtcDateTime.ToString(FailureMarkup.TimeFormat, CultureInfo.InvariantCulture);
        var age = seconds < 1 ? "a moment" : string.Create(CultureInfo.InvariantCulture, $"{seconds} s");
        return $"""
            <p class="sentence">{Sentence(failure)} {(failure.Message is null ? State(failure) : "Failing")} for <time id="since" datetime="{iso}" title="{iso}">{age}</time>.</p>
            <p class="calm">This is the demo: your network is fine.</p>
            {(failure.FormAction is { } action ? Kept(failure, action) : "")}
            """;
    }

    private static string Kept(Failure failure, string action)
    {
        var fields = failure.Form.Select(field => $"""<input type="hidden" name="{Text(field.Key)}" value="{Text(field.Value)}">""");
        return $"""
            <form class="kept" id="kept" method="post" action="{Text(action)}">{string.Concat(fields)}
            <p>Your request is saved. It is sent again when Redis is back.</p><button class="button-quiet">Send again now</button></form>
            """;
    }

    private static string Beneath(Failure failure, IReadOnlyList<string> otherSites)
    {
        var others = otherSites.Select(site => $"""<li><a href="/sites/{Text(site)}">Shop on <code>{Text(site)}</code> meanwhile</a></li>""");
        return $"""
            <section class="beneath" aria-label="The state, live">
            <div class="next"><h2>What happens next</h2>
            <p id="next" role="status">The shop comes back by itself as soon as <code>{Text(failure.Service!)}</code>
            replies.<noscript> Retrying every 3 seconds.</noscript></p>
            {(otherSites.Count > 0 ? $"""<ul class="others">{string.Concat(others)}</ul>""" : "")}</div>
            <div class="pods"><h2>Pods of <code>{Text(failure.Site!)}</code></h2>
            <p class="soft" id="pods-note"><noscript>Turn on JavaScript to see the pods live.</noscript></p>
            <div class="table-scroll" id="pods" tabindex="0" role="region" aria-label="Pods" hidden><table class="kubectl">
            <thead><tr><th>NAME</th><th>READY</th><th>STATUS</th><th>RESTARTS</th><th>AGE</th></tr></thead><tbody></tbody></table></div></div>
            </section>
            """;
    }

    private static string Sentence(Failure failure) => failure.Message is { } message ? Text(message) : string.Format(
        CultureInfo.InvariantCulture, Text(failure.Words.Format), [.. failure.Words.GetArguments().Select(name => Name($"{name}"))]);

    /// <summary>Whole where it fits a line of the narrowest phone.</summary>
    private static string Name(string name) =>
        name.Length <= ShortName ? $"<code class=\"whole\">{Text(name)}</code>" : $"<code>{Text(name)}</code>";

    private static string Text(string text) => HtmlEncoder.Default.Encode(text);
}
