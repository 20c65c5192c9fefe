using Microkernel.Kernel.State;
using Simulation.Cluster.Faults;
using Simulation.Cluster.Scenarios;
using static Simulation.Cluster.Scenarios.Script;

namespace Simulation.Cluster.Administration;

/// <summary>What a backup knows under another name, or of an earlier time.</summary>
internal sealed partial class Mistakes
{
    [Scenario(3, Hazards.Administration)]
    public static void Backup_FromBeforeAnInstanceNameWasSet_StartsNoSecondCopy(Script script) =>
        new Mistakes(script).RestoreAfterRenaming("db", "later");

    [Scenario(3, Hazards.Administration)]
    public static void Backup_FromBeforeAnInstanceNameWasDropped_StartsNoSecondCopy(Script script) =>
        new Mistakes(script).RestoreAfterRenaming("earlier", "db");

    [Scenario(3, Hazards.Administration)]
    public static void Backup_WithLastingAttributes_KeepsOnlyThoseOfDriversThatKnowHistories(Script script)
    {
        var site = new Mistakes(script);
        var disasters = new Disasters(site._site, site._commands);
        foreach (var driver in (string[])["ocf", "md"])
        {
            var write = new Transaction().Put(
                Tables.Attributes, new("n2", driver), new() { Value = "1", Lasting = true, Driver = driver });
            script.Ask(script.Leader, core => core.Get<StateWriter>().CommitAndWaitAsync(write, default));
        }

        script.Within(5, () => Has("ocf") && Has("md"));
        disasters.BackUp();

        disasters.Restore(_ => 0);

        script.Within(60, () => site._site.IsSteady);
        Expect(Has("md") && !Has("ocf"));

        bool Has(string name) => site._site.Leader!.Snapshot.Attributes.ContainsKey(new("n2", name));
    }

    [Scenario(3, Hazards.Administration)]
    public static void Backup_FromBeforeAResourceAndItsFile_KeepsTheFileWhileThatRuns(Script script)
    {
        var site = new Mistakes(script);
        var disasters = new Disasters(site._site, site._commands);
        disasters.BackUp();
        Expect(site.Apply("File b = path: /etc/two, text: k; Resource later = parameters: { id: y }, files: [b]"));
        script.Within(20, () => site.Services.Copies.Count() == 2 && IsOnBoth());

        disasters.Restore(_ => 0);

        script.Throughout(40, IsOnBoth);

        bool IsOnBoth() => site.First.Files.ContainsKey("/etc/two") && site.Second.Files.ContainsKey("/etc/two");
    }

    /// <summary>The agent knows this service by its instance name, and so finds nothing under the other one.</summary>
    private void RestoreAfterRenaming(string inBackup, string since)
    {
        var disasters = new Disasters(_site, _commands);
        RunAs(inBackup);
        disasters.BackUp();
        RunAs(since);

        disasters.Restore(_ => 0);

        _site.Script.Throughout(40, () => RunsOnlyAs(since));

        void RunAs(string name)
        {
            Expect(Apply("Resource db = parameters: { option: a }, targetRole: Stopped"));
            _site.Script.Within(20, () => !Services.Copies.Any());
            Expect(Apply($"Resource db = parameters: {{ option: a }}, instanceName: {name}"));
            _site.Script.Within(20, () => RunsOnlyAs(name));
        }

        bool RunsOnlyAs(string name) => Services.Copies.Select(copy => copy.Instance).SequenceEqual([name]);
    }
}
