namespace Microkernel.Drivers.Ocf.Tests.Systemd;

/// <summary>
/// A unit of <see cref="FakeSystemd"/>: what its file and drop-ins say since they were last read, and what it does.
/// </summary>
internal sealed class FakeUnit(string name, string folder)
{
    private Dictionary<string, string> _settings = [];

    public string Name { get; } = name;

    public string Load { get; private set; } = "not-found";

    public string Active { get; set; } = "inactive";

    /// <summary>Id of the job that waits or is under way; 0 without.</summary>
    public uint Job { get; set; }

    /// <summary>How many jobs it got.</summary>
    public int Jobs { get; set; }

    /// <summary>How often somebody asked what it does.</summary>
    public int Looks { get; set; }

    /// <summary>Lets a job that its file holds ("X-Hold=yes") continue.</summary>
    public TaskCompletionSource Held { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>Paths of the drop-ins that were read.</summary>
    public string[] DropIns { get; private set; } = [];

    public string this[string setting] => _settings.GetValueOrDefault(setting, "");

    /// <summary>Reads its files; what systemd knows of a unit changes only so.</summary>
    public void Read()
    {
        var file = Path.Combine(folder, Name);
        // A template's file stands for all units that are made of it.
        if (!File.Exists(file) && Name.Split('@') is [var template, _])
        {
            file = Path.Combine(folder, template + "@.service");
        }

        if (!File.Exists(file))
        {
            Load = "not-found";
            return;
        }
        DropIns = Directory.Exists(file + ".d") ? [.. Directory.GetFiles(file + ".d", "*.conf").Order()] : [];
        _settings = DropIns.Prepend(file).SelectMany(File.ReadLines).Select(line => line.Split('=', 2))
            .Where(parts => parts.Length == 2).GroupBy(parts => parts[0])
            .ToDictionary(same => same.Key, same => same.Last()[1]);
        Load = this["X-Masked"] == "yes" ? "masked" : "loaded";
    }
}
