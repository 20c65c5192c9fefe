using Microkernel.Replay;

namespace Microkernel.Scheduling.Tests.Conformance;

/// <summary>Compares with Pacemaker's own scheduler suite, which is not a part of this project.</summary>
public class ConformanceTests
{
    private const string Variable = "PACEMAKER_CASES";
    private const int MinPercent = 95;

    [Fact]
    public void Simulate_PacemakersCases_DifferOnlyAsDocumented()
    {
        var cases = Cases();
        CrmSimulate.SkipUnlessInstalled();

        var differences = cases
            .SelectMany(c => Comparison.Of(c.Cib, c.Time).Select(d => (Case: c, Measure: d.Key, d.Value))).ToList();

        var report = string.Join('\n', differences.Select(d => $"{d.Case.Name} {d.Measure}: {d.Value}"));
        var (found, documented) =
            (differences.Select(d => $"{d.Case.Name} {d.Measure}").ToList(), Documented().ToList());
        Assert.True(
            found.ToHashSet().SetEquals(documented),
            $"Not documented: {string.Join(", ", found.Except(documented))}\n"
            + $"Documented, but the same: {string.Join(", ", documented.Except(found))}\n{report}");
        Assert.DoesNotContain(differences, d => d.Case.IsBasic && d.Measure == Measure.Running);
        Assert.All(differences.CountBy(d => d.Measure),
            d => Assert.InRange(d.Value, 0, cases.Count * (100 - MinPercent) / 100));
    }

    [Fact]
    public void Simulate_ConstraintsInAnotherOrder_SaysTheSame() => Assert.All(Cases(), one =>
    {
        var options = new CibSimulationOptions { Now = one.Time };
        Assert.Equal(
            CibSimulation.Run(one.Cib, options).Actions, CibSimulation.Run(Shuffled.Of(one.Cib), options).Actions);
    });

    [Fact]
    public void Simulate_PacemakersCases_ComeToRest() => Assert.All(Cases(), one => Assert.DoesNotContain(
        CibSimulation.Run(one.Cib, new CibSimulationOptions { Now = one.Time }).Notes,
        note => note.Contains("not at rest", StringComparison.Ordinal)));

    private static IReadOnlyList<ConformanceCase> Cases()
    {
        var folder = Environment.GetEnvironmentVariable(Variable);
        Assert.SkipWhen(string.IsNullOrEmpty(folder),
            $"{Variable} names no folder with Pacemaker's scheduler cases (cases.tsv, xml/)");
        return ConformanceCase.ReadAll(folder!);
    }

    // Rows of the table "| cases | measures | why |".
    private static IEnumerable<string> Documented() =>
        from line in File.ReadLines(Path.Combine(AppContext.BaseDirectory, "scheduler-conformance.md"))
        let cells = line.Split('|', StringSplitOptions.TrimEntries)
        where cells is ["", ['`', ..], _, _, ""]
        from name in cells[1].Split(", ")
        from measure in cells[2].Split(", ")
        select $"{name.Trim('`')} {Enum.Parse<Measure>(measure, ignoreCase: true)}";
}
