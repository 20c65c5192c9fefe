using System.Globalization;
using System.Xml.Linq;

namespace Microkernel.Scheduling.Tests.Conformance;

/// <summary>A case of Pacemaker's own scheduler suite.</summary>
/// <param name="Name">Its name.</param>
/// <param name="IsBasic">Whether it needs only what every cluster has.</param>
/// <param name="Cib">Its CIB.</param>
/// <param name="Time">When it is played.</param>
internal sealed record ConformanceCase(string Name, bool IsBasic, string Cib, DateTimeOffset Time)
{
    /// <summary>The time of cases that have none; their old failures have expired by then.</summary>
    public static readonly DateTimeOffset Today = new(2026, 1, 1, 0, 0, 0, TimeSpan.Zero);

    /// <summary>Reads cases.tsv (name, tier, arguments of crm_simulate) and xml/NAME.xml.</summary>
    public static IReadOnlyList<ConformanceCase> ReadAll(string folder) =>
    [
        .. from row in File.ReadLines(Path.Combine(folder, "cases.tsv")).Skip(1).Select(line => line.Split('\t'))
           let cib = File.ReadAllText(Path.Combine(folder, "xml", $"{row[0]}.xml"))
           select new ConformanceCase(row[0], row[1] == "basic", cib, TimeOf(row[2], cib)),
    ];

    private static DateTimeOffset TimeOf(string arguments, string cib) =>
        arguments.StartsWith("-t ", StringComparison.Ordinal)
            ? DateTimeOffset.Parse($"{arguments[3..]}Z", CultureInfo.InvariantCulture)
            : (long?)XElement.Parse(cib).Attribute("execution-date") is { } seconds
                ? DateTimeOffset.FromUnixTimeSeconds(seconds) : Today;
}
