using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Serialization;
using Microkernel.Manifests;
using Microkernel.Replay;

namespace Microkernel.Cli.Output;

/// <summary>Writes what the simulation answers as JSON; the shapes are known when the program is compiled.</summary>
[JsonSerializable(typeof(SimulationResult))]
[JsonSerializable(typeof(IReadOnlyList<PlacementChoice>))]
internal sealed partial class SimulationJson : JsonSerializerContext
{
    private static readonly SimulationJson Readable = new(new JsonSerializerOptions(JsonSerializerDefaults.Web)
    {
        WriteIndented = true,
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    });

    /// <summary>Returns the state that a transition leads to.</summary>
    public static string Text(SimulationResult result) =>
        JsonText.Escape(JsonSerializer.Serialize(result, Readable.SimulationResult));

    /// <summary>Returns why resources are placed as they are.</summary>
    public static string Text(IReadOnlyList<PlacementChoice> choices) =>
        JsonText.Escape(JsonSerializer.Serialize(choices, Readable.IReadOnlyListPlacementChoice));
}
