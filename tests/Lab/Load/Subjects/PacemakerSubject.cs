using Microkernel.EndToEnd.Hosts;
using Microkernel.EndToEnd.Load.Watching;
using Microkernel.EndToEnd.Processes;
using Microkernel.EndToEnd.Topology;

namespace Microkernel.EndToEnd.Load.Subjects;

/// <summary>Debian's corosync and Pacemaker on the same hosts, with their defaults.</summary>
public sealed class PacemakerSubject : ISubject
{
    private const string Service = "corosync", Membership = "A new membership (";
    private static readonly TimeSpan StartTimeout = TimeSpan.FromMinutes(2);

    private static readonly string[] Programs = ["/usr/sbin/corosync", "/usr/sbin/pacemakerd", "/usr/sbin/crm_mon"];

    private PacemakerSubject(Lab lab)
    {
        Lab = lab;
        Hosts = [.. lab.Topology.Hosts.Where(h => h.Networks.Contains(LabTopology.FirstRing)).Select(h => lab[h.Name])];
    }

    /// <inheritdoc/>
    public string Name => "corosync and Pacemaker";

    /// <inheritdoc/>
    public Lab Lab { get; }

    /// <inheritdoc/>
    public IReadOnlyList<Host> Hosts { get; }

    /// <summary>Returns what is missing to run them, in words for the user; null when nothing is.</summary>
    public static string? Missing() =>
        !Environment.IsPrivilegedProcess ? "Pacemaker runs as a user of its own: run this as root."
        : !Programs.All(File.Exists)
            ? "It needs Debian's packages corosync, pacemaker and pacemaker-cli-utils."
            : null;

    /// <summary>Builds the lab and forms the cluster; its web service is declared.</summary>
    public static async Task<PacemakerSubject> StartAsync(CancellationToken cancellationToken)
    {
        var lab = await Lab.StartAsync(
            new LabOptions { Topology = LabTopology.ThreeAlike, KeepDirectory = true }, cancellationToken);
        try
        {
            var subject = new PacemakerSubject(lab);
            var folder = Directory.CreateDirectory(Path.Combine(lab.Directory, "shared", "pacemaker")).FullName;
            foreach (var file in Directory.EnumerateFiles(LabPaths.Asset("pacemaker")))
            {
                File.Copy(file, Path.Combine(folder, Path.GetFileName(file)));
            }

            foreach (var host in subject.Hosts)
            {
                new HostService(host, Service).Install(["sh", "/run/lab/pacemaker/start"]);
            }

            await lab.TurnOnAsync(cancellationToken);
            await subject.FormAsync(cancellationToken);
            return subject;
        }
        catch
        {
            await lab.DisposeAsync();
            throw;
        }
    }

    /// <inheritdoc/>
    public Task<long> CountElectionsAsync(CancellationToken cancellationToken) => Task.FromResult(
        Hosts.Max(host => File.ReadLines(new HostService(host, Service).Log)
            .LongCount(line => line.Contains(Membership, StringComparison.Ordinal))));

    /// <inheritdoc/>
    public IReadOnlyDictionary<string, TimeSpan> WithoutQuorum() => new Dictionary<string, TimeSpan>();

    /// <inheritdoc/>
    public async Task ApplyAsync(int count, int generation, CancellationToken cancellationToken)
    {
        var resources = Enumerable.Range(1, count).Select(number => $"""
            <primitive id="dummy-{number}" class="ocf" provider="pacemaker" type="Dummy">
              <instance_attributes id="dummy-{number}-parameters">
                <nvpair id="dummy-{number}-state" name="state" value="{ServiceFiles.PathOf(number, generation)}"/>
              </instance_attributes>
              <operations><op id="dummy-{number}-monitor" name="monitor" interval="10s"/></operations>
            </primitive>
            """);
        var file = Path.Combine(Lab.Directory, "shared", "dummies.xml");
        await File.WriteAllTextAsync(
            file, $"<resources>\n{string.Join('\n', resources)}\n</resources>\n", cancellationToken);
        await AdministerAsync(
            ["--modify", "--allow-create", "--scope", "resources", "--xml-file", "/run/lab/dummies.xml"],
            cancellationToken);
    }

    /// <inheritdoc/>
    public Task DeleteAsync(CancellationToken cancellationToken) => AdministerAsync(
        ["--delete-all", "--force", "--xpath", "//primitive[@type='Dummy']"], cancellationToken);

    /// <inheritdoc/>
    public ValueTask DisposeAsync() => Lab.DisposeAsync();

    /// <summary>Has it fence by the same agent as Microkernel. Until then it does not fence.</summary>
    public Task EnableFencingAsync(CancellationToken cancellationToken) => AdministerAsync(
        ["--modify", "--allow-create", "--scope", "configuration", "--xml-file", "/run/lab/pacemaker/fencing.xml"],
        cancellationToken);

    /// <summary>Returns the name of the designated controller.</summary>
    public async Task<string> LeaderAsync(CancellationToken cancellationToken) =>
        (await Hosts[0].ExecuteAsync(["crmadmin", "--quiet", "--dc_lookup"], null, cancellationToken)).Output.Trim();

    /// <summary>Waits until all hosts are online.</summary>
    public async Task WaitUntilFormedAsync(CancellationToken cancellationToken)
    {
        using var deadline = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        deadline.CancelAfter(StartTimeout);
        while (await CountOnlineAsync(deadline.Token) < Hosts.Count)
        {
            await Task.Delay(500, deadline.Token);
        }
    }

    private async Task FormAsync(CancellationToken cancellationToken)
    {
        await WaitUntilFormedAsync(cancellationToken);
        await AdministerAsync(
            ["--modify", "--allow-create", "--scope", "configuration", "--xml-file", "/run/lab/pacemaker/cluster.xml"],
            cancellationToken);
    }

    private async Task<int> CountOnlineAsync(CancellationToken cancellationToken)
    {
        var status = await Hosts[0].ExecuteAsync(["crm_mon", "--output-as=xml"], null, cancellationToken);
        return status.Output.Split("online=\"true\"").Length - 1;
    }

    private async Task AdministerAsync(string[] arguments, CancellationToken cancellationToken) =>
        (await Hosts[0].ExecuteAsync(["cibadmin", .. arguments], null, cancellationToken)).EnsureSuccess();
}
