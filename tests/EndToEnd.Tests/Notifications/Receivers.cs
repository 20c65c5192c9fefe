using System.Text.Json;
using Microkernel.EndToEnd.Clusters;
using Microkernel.EndToEnd.Hosts;
using Microkernel.EndToEnd.Topology;

namespace Microkernel.EndToEnd.Tests.Notifications;

/// <summary>Gives a cluster the notify driver, Alerts, and their receivers on the lab's client.</summary>
internal sealed class Receivers(ReceiverFolder folder)
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    /// <summary>Subjects of the mails so far, tests left out.</summary>
    public List<string> Subjects => [.. Mails.Select(mail => mail["subject"]["[VMCluster] ".Length..])];

    /// <summary>
    /// A mail whose sender dies before it has recorded the delivery comes again, with the same Message-ID.
    /// </summary>
    public List<Dictionary<string, string>> Mails =>
        [.. folder.Received("mail").Where(mail => !mail["subject"].Contains("TEST", StringComparison.Ordinal))
            .DistinctBy(mail => mail["id"])];

    public ReceiverFolder Folder => folder;

    public static async Task<Receivers> StartAsync(Cluster cluster)
    {
        var client = cluster.Lab["client"];
        var address = cluster.Lab.Topology.Network(LabTopology.Service).AddressOf(client.Spec);
        var folder = new ReceiverFolder(client.Home, address);
        await RunAsync(
            client, "receivers", "/usr/bin/python3", $"{LabPaths.RepositoryOnHost}/{ReceiverFolder.Script}", address,
            "/run/host", "587", "465", "25", "80", "443");
        foreach (var node in cluster.Nodes.Values)
        {
            Subprocess.Run("install", "/usr/share/pacemaker/alerts/alert_file.sh.sample", Path.Combine(
                node.Host.Home, "alert_file.sh")).Succeeded();
            await StartSidecarAsync(node.Host);
        }
        await folder.ReadyAsync();
        await cluster.WaitForAsync(
            "vapp1",
            status => status.Nodes.All(
                node => node.Drivers.Any(driver => driver is { Name: "notify", State: V1.DriverState.Active })),
            "the notify driver on every node", TimeSpan.FromMinutes(2));
        var receivers = new Receivers(folder);
        await cluster.Admin.ApplyAsync($$"""
            kind: Secret
            metadata: { name: mail }
            spec: { values: { password: {{ReceiverFolder.Password}} } }
            ---
            kind: Alert
            metadata: { name: mail }
            spec:
              mail:
                server: {{address}}
                from: ha@example.org
                to: [ops@example.org]
                username: ha
                password: { secret: mail, key: password }
                ca: {{JsonSerializer.Serialize(folder.Certificate)}}
            ---
            kind: Alert
            metadata: { name: chat }
            spec: { webhook: { url: "http://{{address}}/hook" } }
            ---
            kind: Alert
            metadata: { name: file }
            spec: { script: { path: /run/host/alert_file.sh, recipient: /run/host/alerts.txt } }
            """);
        return receivers;
    }

    public static async Task RunAsync(Host host, string name, params string[] line)
    {
        var service = new HostService(host, name);
        service.Install(line);
        await service.StartAsync(Cancellation);
    }

    public static Task StartSidecarAsync(Host host) => RunAsync(
        host, ClusterPrograms.Notify, ClusterPrograms.OnHost(ClusterPrograms.Notify),
        "--driver-dir", CoreConfiguration.DriverDirectory, "--directory", "/run/host/notify");

    /// <summary>Waits for the mail of a number, from 1, and returns its text.</summary>
    public async Task<string> MailAsync(int number)
    {
        await Eventually.TrueAsync(() => Mails.Count >= number, () =>
            $"mail {number}; there are: {string.Join(" | ", Subjects)}", seconds: 120);
        TestContext.Current.TestOutputHelper?.WriteLine(Mails[number - 1]["text"]);
        return Mails[number - 1]["text"];
    }
}
