using Microkernel.Cli.Bootstrap;
using Microkernel.Model;
using YamlDotNet.Core;
using YamlDotNet.RepresentationModel;

namespace Microkernel.Cli.Doctor;

/// <summary>What the settings of this host's core say, as far as they concern the host.</summary>
internal sealed class NodeSettings
{
    private readonly Dictionary<string, string> _texts = [];
    private readonly List<string> _members = [];

    /// <summary>Gets the file; null where this host has none yet.</summary>
    public string? File { get; private init; }

    /// <summary>Gets the port of the API.</summary>
    public int ApiPort => PortOf("listen", 7400);

    /// <summary>Gets the port of the metrics.</summary>
    public int MetricsPort => PortOf("metrics-listen", 7480);

    /// <summary>Gets the port of the rings that the cluster declares by itself.</summary>
    public int RingPort => PortOf("ring-port", Defaults.RingPort);

    /// <summary>Gets the watchdog that the core feeds; empty for none.</summary>
    public string Watchdog => _texts.GetValueOrDefault("watchdog", string.Empty);

    /// <summary>Gets the priority that the core wants for its most urgent threads; empty for the default.</summary>
    public string RealTimePriority => _texts.GetValueOrDefault("realtime-priority", string.Empty);

    /// <summary>Gets where the core keeps its log.</summary>
    public string DataDirectory => _texts.GetValueOrDefault("data-dir", "/var/lib/microkernel");

    /// <summary>Gets the addresses of the members that the file names, <c>host:port</c>.</summary>
    public IReadOnlyList<string> Members { get; private set; } = [];

    /// <summary>Gets the addresses with which this node founded or joined its cluster, <c>host:port</c>.</summary>
    public IReadOnlyList<string> FirstAddresses =>
        NodeSetup.AddressesOf(_texts.GetValueOrDefault("node", string.Empty), _members);

    /// <summary>Reads them; what is not said has the core's defaults.</summary>
    /// <param name="file">The file.</param>
    public static NodeSettings Read(string file = NodeSetup.DefaultFile)
    {
        if (!System.IO.File.Exists(file))
        {
            return new NodeSettings();
        }

        var settings = new NodeSettings { File = file };
        try
        {
            using var text = SettingsFile.Open(file);
            var yaml = new YamlStream();
            yaml.Load(text);
            settings.Take(yaml);
        }
        catch (YamlException)
        {
            // The core itself says best what is wrong with it: 'microkerneld --config FILE --check'.
        }

        return settings;
    }

    private void Take(YamlStream yaml)
    {
        if (yaml.Documents.FirstOrDefault()?.RootNode is not YamlMappingNode root)
        {
            return;
        }

        foreach (var (key, value) in root.Children)
        {
            if (value is YamlScalarNode { Value: { } text })
            {
                _texts[key.ToString()] = text;
            }
            else if (key.ToString() == "initial-cluster" && value is YamlSequenceNode members)
            {
                _members.AddRange(members.Children.Select(member => member.ToString()));
                Members =
                [
                    .. _members.SelectMany(member => member[(member.IndexOf('@', StringComparison.Ordinal) + 1)..]
                        .Split('!')[0].Split(',')),
                ];
            }
        }
    }

    private int PortOf(string name, int otherwise) =>
        _texts.TryGetValue(name, out var address)
        && int.TryParse(address[(address.LastIndexOf(':') + 1)..], out var port) ? port : otherwise;
}
