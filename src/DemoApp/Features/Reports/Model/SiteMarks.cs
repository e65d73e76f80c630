using System.Text.Json.Serialization;
using DemoApp.Features.Diagnosis;

namespace DemoApp.Features.Reports.Model;

/// <summary>When what was first seen of one site in a run. Null: not seen.</summary>
internal sealed record SiteMarks
{
    /// <summary>The break itself: the operation that began it, else its first sign.</summary>
    public DateTimeOffset? BrokenAt { get; init; }

    /// <summary>An operation says when the break was; else it was before its first sign, and nobody knows how long.</summary>
    public bool IsTold { get; init; }

    /// <summary>The first observation that is not a healthy one.</summary>
    public DateTimeOffset? NoticedAt { get; init; }

    /// <summary>What that observation was, for people.</summary>
    public string? NoticedAs { get; init; }

    /// <summary>The same as noticedAs, as data.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Symptom? Symptom { get; init; }

    /// <summary>When a request first failed.</summary>
    public DateTimeOffset? FirstFailureAt { get; init; }

    /// <summary>The HTTP status of that request.</summary>
    public int? FirstFailure { get; init; }

    /// <summary>The first page after the first failure that came another way than by the site's own testdb.</summary>
    public DateTimeOffset? FailedOverAt { get; init; }

    /// <summary>The service that the first page after a failover came by.</summary>
    public string? FailedOverBy { get; init; }

    /// <summary>The first page after the first failure, whichever way.</summary>
    public DateTimeOffset? BackAt { get; init; }

    /// <summary>Its own testdb stopped answering.</summary>
    public DateTimeOffset? StoppedAt { get; init; }

    /// <summary>Its own testdb answers again, and has since.</summary>
    public DateTimeOffset? RepairedAt { get; init; }

    public SiteMarks See((Symptom Kind, string Text)? symptom, bool serves, DateTimeOffset at)
    {
        var marks = symptom is var (kind, text) && NoticedAt is null
            ? this with
            {
                BrokenAt = BrokenAt ?? (FirstFailureAt < at ? FirstFailureAt : at),
                NoticedAt = at,
                NoticedAs = text,
                Symptom = kind,
            }
            : this;
        return (serves, marks.StoppedAt, marks.RepairedAt) switch
        {
            (false, null, _) when symptom is not null => marks with { StoppedAt = at },
            (false, _, not null) => marks with { RepairedAt = null },
            (true, not null, null) => marks with { RepairedAt = at },
            _ => marks,
        };
    }

    public SiteMarks Failed(DateTimeOffset at, int status) =>
        FirstFailureAt is null ? this with { FirstFailureAt = at, FirstFailure = status } : this;

    public SiteMarks Succeeded(DateTimeOffset at, string way, string own)
    {
        if (FirstFailureAt is null)
        {
            return this;
        }
        var back = BackAt is null ? this with { BackAt = at } : this;
        return way != own && FailedOverAt is null ? back with { FailedOverAt = at, FailedOverBy = way } : back;
    }
}
