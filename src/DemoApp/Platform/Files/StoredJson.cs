using System.Collections;
using System.Numerics;
using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;

namespace DemoApp.Platform.Files;

/// <summary>
/// Reads the JSON records in files and ConfigMaps, which people can edit. A record must keep what its types promise: it has each
/// constructor parameter that is neither nullable nor optional, no null in a list or in a property that is not nullable, and only finite
/// numbers. A type checks anything more in <see cref="IJsonOnDeserialized"/>.
/// </summary>
/// <param name="written">The options with which the records are written.</param>
internal sealed class StoredJson(JsonSerializerOptions written)
{
    private readonly JsonSerializerOptions options = new(written)
    {
        RespectNullableAnnotations = true,
        Converters = { new FiniteConverter<double>(), new FiniteConverter<float>() },
        TypeInfoResolver = new DefaultJsonTypeInfoResolver { Modifiers = { SkipDerived, RequireParameters, RefuseNullItems } },
    };

    public static StoredJson Web { get; } = new(JsonSerializerOptions.Web);

    /// <exception cref="JsonException">The record cannot be used. The message says why.</exception>
    public T Read<T>(string text) => JsonSerializer.Deserialize<T>(text, options) ?? throw new JsonException("The record is null.");

    /// <inheritdoc cref="Read{T}(string)"/>
    public T Read<T>(JsonElement json) => json.Deserialize<T>(options) ?? throw new JsonException("The record is null.");

    private static void SkipDerived(JsonTypeInfo type)
    {
        foreach (var property in type.Properties.Where(Has<DerivedAttribute>).ToArray())
        {
            type.Properties.Remove(property);
        }
    }

    /// <summary>RespectRequiredConstructorParameters would also require the nullable ones, which a record may leave out.</summary>
    private static void RequireParameters(JsonTypeInfo type)
    {
        foreach (var property in type.Properties)
        {
            property.IsRequired |= property.AssociatedParameter is { HasDefaultValue: false, IsNullable: false }
                && !Has<AddedLaterAttribute>(property);
        }
    }

    /// <summary>RespectNullableAnnotations does not cover the items of a collection.</summary>
    private static void RefuseNullItems(JsonTypeInfo type)
    {
        if (type is not { Kind: JsonTypeInfoKind.Enumerable or JsonTypeInfoKind.Dictionary, ElementType.IsValueType: false })
        {
            return;
        }

        type.OnDeserialized = collection =>
        {
            var items = collection is IDictionary dictionary ? dictionary.Values : (IEnumerable)collection;
            if (items.Cast<object?>().Contains(null))
            {
                throw new JsonException($"A collection of {type.ElementType.Name} contains null.");
            }
        };
    }

    private static bool Has<T>(JsonPropertyInfo property) where T : Attribute =>
        property.AttributeProvider?.IsDefined(typeof(T), inherit: false) == true;

    /// <summary>The serializer reads a number such as 1e999 as infinity, which it cannot write again.</summary>
    private sealed class FiniteConverter<T> : JsonConverter<T> where T : struct, INumberBase<T>
    {
        public override T Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options)
        {
            var number = T.CreateTruncating(reader.GetDouble());
            return T.IsFinite(number) ? number : throw new JsonException("A number is so large that it is read as infinity.");
        }

        public override void Write(Utf8JsonWriter writer, T value, JsonSerializerOptions options) =>
            writer.WriteNumberValue(double.CreateTruncating(value));
    }
}

/// <summary>Marks a property that is computed anew after each read, so that <see cref="StoredJson"/> ignores a stored value.</summary>
[AttributeUsage(AttributeTargets.Property)]
internal sealed class DerivedAttribute : Attribute;

/// <summary>Marks a property that the API always has, but that the records of an earlier release lack.</summary>
[AttributeUsage(AttributeTargets.Property)]
internal sealed class AddedLaterAttribute : Attribute;
