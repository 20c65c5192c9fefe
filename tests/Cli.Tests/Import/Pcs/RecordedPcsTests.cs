using System.Xml.Linq;
using Microkernel.Manifests;
using Microkernel.Model;

namespace Microkernel.Import.Tests.Pcs;

/// <summary>
/// Holds the import against pcs 0.11.5 of Debian 12: each script in Recorded, and what <c>pcs config</c> printed after
/// it, gives the objects of the CIB that bash and pcs made of it. The script <c>record</c> beside this file records the
/// answers again.
/// </summary>
public class RecordedPcsTests
{
    private static readonly string Folder = Path.Combine(AppContext.BaseDirectory, "Pcs", "Recorded");

    public static TheoryData<string> Names =>
        [.. Directory.GetFiles(Folder, "*.xml").Select(file => Path.GetFileNameWithoutExtension(file)).Order()];

    [Theory]
    [MemberData(nameof(Names))]
    public void Script_Imported_GivesTheObjectsOfPcsCib(string name)
    {
        // The answers were recorded on a CIB that has these nodes.
        var script = Importer.Import($"pcs node unstandby east west\n{Read($"{name}.sh")}", "setup.sh");

        Assert.Equal(Plain(Import($"{name}.xml")), Plain(script));
    }

    [Theory]
    [MemberData(nameof(Names))]
    public void PrintedConfiguration_Imported_GivesTheObjectsOfPcsCibButForAttributesOfNodes(string name)
    {
        var cib = XElement.Parse(Read($"{name}.xml"));
        cib.Descendants("node").Elements().Remove();

        Assert.Equal(Plain(Importer.Import(cib.ToString(), "cib.xml")), Plain(Import($"{name}.txt")));
    }

    [Theory]
    [InlineData("fencing.txt", true)]
    [InlineData("groups.txt", false)]
    public void PrintedConfiguration_LooksAtAttributesOfNodes_IsReportedToLackThem(string file, bool isReported) =>
        Assert.Equal(isReported, Import(file).ToText().Contains("pcs node attribute", StringComparison.Ordinal));

    [Theory]
    [MemberData(nameof(Names))]
    public void Script_Imported_LeavesOutOnlyWhatPcsRefused(string name)
    {
        string[] refused = name == "constraints" ? ["pcs constraint order a"] : [];

        Assert.Equal(
            refused, Import($"{name}.sh").Report.Where(e => e.Severity == ImportSeverity.LeftOut).Select(e => e.Source)
                .Where(source => source.StartsWith("pcs", StringComparison.Ordinal)));
    }

    [Theory]
    [MemberData(nameof(Names))]
    public void ScriptAndPrint_WithWordsDroppedAndMixedUp_AreReportedAndNeverThrow(string name)
    {
        var random = new Random(1);
        foreach (var text in new[] { Read($"{name}.sh"), Read($"{name}.txt") })
        {
            for (var round = 0; round < 25; round++)
            {
                var words = text.Split(' ');
                var mixed = words.Select(word =>
                    random.Next(12) switch { 0 => string.Empty, 1 => words[random.Next(words.Length)], _ => word });

                Assert.NotEmpty(Importer.Import(string.Join(' ', mixed), "file").Report);
            }
        }
    }

    [Fact]
    public void ClusterSetup_Imported_GivesNodesRingsAndTimesOfPcsCorosyncConf()
    {
        // A script is imported as a CIB too, with Pacemaker's defaults.
        var conf = Importer.Import([Input("corosync.conf", Read("setup.conf")), Input(
            "cib.xml", "<cib validate-with=\"pacemaker-3.9\"><configuration/></cib>")]);

        Assert.Equal(Plain(conf), Plain(Import("setup.sh")));
    }

    private static string Read(string file) => File.ReadAllText(Path.Combine(Folder, file));

    private static ImportInput Input(string name, string text) =>
        new(name, name, System.Text.Encoding.UTF8.GetBytes(text));

    private static ImportResult Import(string file) => Importer.Import(Read(file), file);

    // pcs gives a monitor of 60s to a resource that has none, where it cannot ask the agent; the import leaves the
    // interval open.
    private static string Plain(ImportResult result)
    {
        Assert.True(result.Succeeded, result.ToText());
        var objects =
            result.Objects.Select(o => new V1.Object(o) { Metadata = new V1.ObjectMeta { Name = o.Name() } }).ToList();
        foreach (var operation in objects.SelectMany(o => o.Resource?.Operations ?? [])
            .Where(op => op.Interval?.Seconds == 60))
        {
            operation.Interval = null;
        }

        return ManifestWriter.ToYaml([.. objects.OrderBy(o => o.Title(), StringComparer.Ordinal)]);
    }
}
