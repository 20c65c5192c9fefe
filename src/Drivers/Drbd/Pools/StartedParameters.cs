using Microkernel.Driver;

namespace Microkernel.Drivers.Drbd.Pools;

/// <summary>The parameters with which a pool or volume runs on this host, kept across restarts of the driver.</summary>
internal sealed class StartedParameters(string path)
{
    public static StartedParameters OfPool(DrbdParts parts, string pool) => new($"{parts.StateFolder}/{pool}.pool");

    public static StartedParameters OfVolume(DrbdParts parts, string volume) =>
        new($"{parts.StateFolder}/{volume}.volume");

    /// <summary>Returns them; null when it does not run.</summary>
    public AgentParameters? Read() => File.Exists(path)
        ? new AgentParameters(
            File.ReadAllText(path).Split('\0').Select(pair => pair.Split('=', 2))
                .ToDictionary(pair => pair[0], pair => pair[1]),
            AgentParameters.None.Values)
        : null;

    public void Write(IReadOnlyDictionary<string, string> values)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        WholeFile.Write(path, string.Join('\0', values.Select(pair => $"{pair.Key}={pair.Value}")));
    }

    public void Remove()
    {
        if (File.Exists(path))
        {
            File.Delete(path);
        }
    }
}
