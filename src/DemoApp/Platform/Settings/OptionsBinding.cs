using System.ComponentModel.DataAnnotations;
using System.Globalization;
using System.Reflection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Options;

namespace DemoApp.Platform.Settings;

/// <summary>
/// Binds options one setting at a time. The framework's <c>Bind</c> stops at the first value that it cannot convert, and its messages, like
/// those of <c>ValidateDataAnnotations</c>, name .NET types. A user needs every error, each with the setting and what is allowed.
/// </summary>
internal static class OptionsBinding
{
    /// <summary>
    /// Binds the section and checks each value against its property's <see cref="RangeAttribute"/>, whose <c>ErrorMessage</c> may say what
    /// is allowed. Also registers <typeparamref name="T"/> itself as a service, since settings never change while the program runs.
    /// </summary>
    public static OptionsBuilder<T> BindAndValidate<T>(this OptionsBuilder<T> builder, IConfigurationSection section) where T : class
    {
        builder.Services.TryAddSingleton(services => services.GetRequiredService<IOptions<T>>().Value);
        return builder.Configure(options => section.BindValid(options)).Validate(options =>
            from pair in FindSettings<T>(section)
            where Convert(pair.Setting, pair.Property) is null
            select $"{pair.Setting.Path} is '{pair.Setting.Value}'. Use {DescribeAllowed(pair.Property, options)}.");
    }

    /// <summary>Adds a validation that may find several errors. Each is one line that names its setting.</summary>
    public static OptionsBuilder<T> Validate<T>(this OptionsBuilder<T> builder, Func<T, IEnumerable<string>> findErrors) where T : class
    {
        builder.Services.AddSingleton<IValidateOptions<T>>(new Validator<T>(findErrors));
        return builder;
    }

    /// <summary>Binds the valid settings and leaves the defaults of the others, which <see cref="BindAndValidate"/> reports.</summary>
    public static T BindValid<T>(this IConfigurationSection section, T options) where T : class
    {
        foreach (var (setting, property) in FindSettings<T>(section))
        {
            if (Convert(setting, property) is { } value)
            {
                property.SetValue(options, value);
            }
        }
        return options;
    }

    /// <summary>A blank value counts as not set, unless the property is a string.</summary>
    private static IEnumerable<(IConfigurationSection Setting, PropertyInfo Property)> FindSettings<T>(IConfigurationSection section) =>
        from property in typeof(T).GetProperties()
        where property.SetMethod is { IsPublic: true }
        let setting = section.GetSection(property.Name)
        where property.PropertyType == typeof(string) ? setting.Value is not null : !string.IsNullOrWhiteSpace(setting.Value)
        select (setting, property);

    /// <summary>The one place where a setting's text becomes a value. Returns null if the text is invalid or out of range.</summary>
    private static object? Convert(IConfigurationSection setting, PropertyInfo property)
    {
        try
        {
            var range = property.GetCustomAttribute<RangeAttribute>();
            var value = Parse(setting, property.PropertyType, range);
            // The binder also accepts any number for an enum.
            if (value is Enum member && (!Enum.IsDefined(member.GetType(), member) || char.IsDigit(setting.Value![0])))
            {
                return null;
            }
            return range is null || range.IsValid(value) ? value : null;
        }
        catch (InvalidOperationException)
        {
            return null;
        }
    }

    private static object? Parse(IConfigurationSection setting, Type type, RangeAttribute? range)
    {
        if (type == typeof(TimeSpan))
        {
            return DurationText.Parse(setting.Value!);
        }
        if (range is SecondsAttribute && DurationText.ParseSeconds(setting.Value!) is { TotalSeconds: var seconds })
        {
            if (seconds <= int.MaxValue && double.IsInteger(seconds))
            {
                return (int)seconds;
            }
        }
        return setting.Get(type);
    }

    /// <summary>The property still has its default, which serves as an example.</summary>
    private static string DescribeAllowed(PropertyInfo property, object options) =>
        (property.GetValue(options), property.GetCustomAttribute<RangeAttribute>()) switch
        {
            (_, { ErrorMessage: { } allowed }) => allowed,
            (int, { } range) => $"a whole number from {range.Minimum} to {range.Maximum}",
            (TimeSpan example, DurationAttribute range) => $"a time with a unit, {range.Limits}, such as {DurationText.Format(example)}",
            (bool, _) => "true or false",
            (Enum, _) when Enum.GetNames(property.PropertyType) is [.. var others, var last] =>
                $"{string.Join(", ", others)} or {last}".ToLowerInvariant(),
            _ => "a value that 'demoapp help settings' allows",
        };

    private sealed class Validator<T>(Func<T, IEnumerable<string>> findErrors) : IValidateOptions<T> where T : class
    {
        public ValidateOptionsResult Validate(string? name, T options) =>
            findErrors(options).ToList() is [_, ..] errors ? ValidateOptionsResult.Fail(errors) : ValidateOptionsResult.Success;
    }
}

/// <summary>The range of a <see cref="TimeSpan"/> setting. Limits are written as <c>[d.]hh:mm:ss[.fff]</c>.</summary>
[AttributeUsage(AttributeTargets.Property)]
internal sealed class DurationAttribute(string minimum, string maximum) : RangeAttribute(typeof(TimeSpan), minimum, maximum)
{
    public string Limits { get; } = $"from {Format(minimum)} to {Format(maximum)}";

    private static string Format(string limit) => DurationText.Format(TimeSpan.Parse(limit, CultureInfo.InvariantCulture));
}

/// <summary>The range of a setting in whole seconds, which may also be written with a unit.</summary>
[AttributeUsage(AttributeTargets.Property)]
internal sealed class SecondsAttribute(int minimum, int maximum) : RangeAttribute(minimum, maximum);
