using System.Text.Json.Serialization;

namespace DemoApp.Platform;

/// <summary>Refuses numbers, which could stand for no member.</summary>
internal sealed class EnumNameConverter<T>() : JsonStringEnumConverter<T>(allowIntegerValues: false) where T : struct, Enum;
