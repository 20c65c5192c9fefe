using Microkernel.Import.Sources;

namespace Microkernel.Import.Cib;

/// <summary>A fence device of a CIB.</summary>
/// <param name="Id">Its id in the file.</param>
/// <param name="Draft">The FenceDevice.</param>
/// <param name="Hosts">Names of the nodes that it fences; empty where the device itself is asked.</param>
/// <param name="Priority">The higher the sooner it is tried.</param>
/// <param name="Element">Where it is declared.</param>
internal sealed record CibStonithDevice(
    string Id, ObjectDraft Draft, IReadOnlyList<string> Hosts, int Priority, SourceElement Element)
{
    /// <summary>Gets whether a node that it has fenced stays off: "reboot" was "off" to it.</summary>
    public bool StaysOff { get; init; }

    /// <summary>Gets the delays of single nodes.</summary>
    public IReadOnlyDictionary<string, TimeSpan> Delays { get; init; } = new Dictionary<string, TimeSpan>();
}
