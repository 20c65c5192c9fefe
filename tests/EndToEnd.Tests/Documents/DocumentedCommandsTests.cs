using Microkernel.Clients.Tests;
using Microkernel.EndToEnd.Clusters;
using Microkernel.EndToEnd.Demo;
using Microkernel.EndToEnd.Hosts;
using Microkernel.EndToEnd.Tests.Clusters;
using Microkernel.Released.Tests;
using Microkernel.V1;

namespace Microkernel.EndToEnd.Tests.Documents;

/// <summary>
/// What the documents tell an operator to type is typed, on a node of the demonstration's cluster, in the order of the
/// documents.
/// </summary>
[Expects(Harm.Fencing)]
public sealed class DocumentedCommandsTests : ClusterTest
{
    // Programs that are there on a real node; files that a reader would have; folders of the machine that stay as they
    // are.
    private const string Preparation =
        """
        set -e
        for folder in /root /var/backups; do mkdir -p $folder; mount -n -t tmpfs tmpfs $folder; done
        cp -a /etc /run/etc
        mount -n --bind /run/etc /etc
        mkdir -p /run/bin /run/work/site/node1/etc /etc/cluster /var/lib/pacemaker/cib
        ln -s "$1" /run/bin/mkctl
        printf '#!/bin/sh\nexec sh /run/services/service "$@"\n' >/run/bin/systemctl
        chmod +x /run/bin/systemctl
        cp "$2" /etc/cluster/cluster.conf
        cat >/run/work/web.yaml <<'EOF'
        kind: Resource
        metadata: { name: web }
        spec: { agent: "ocf:heartbeat:Dummy" }
        EOF
        /run/bin/mkctl apply -f /run/work/web.yaml
        """;

    // The exit code of `status` and `doctor` tells how things are; that of the others, whether they did what they
    // should.
    private const string Judge =
        """
        export PATH=/run/bin:$PATH
        cd /run/work
        judge() {
            case $1/$2 in
            0/* | 1[01]/'mkctl status'* | 1[01]/'mkctl doctor'*) ;;
            *) echo "'$2' ended with $1" >&2; exit 1 ;;
            esac
        }
        """;

    private static readonly TimeSpan BlockTimeout = TimeSpan.FromMinutes(2);

    [Fact]
    public Task Commands_OfEachDocument_DoWhatTheyShould() =>
        TypeAsync(LabPaths.Repository, ClusterPrograms.OnHost(ClusterPrograms.Client));

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Scripts_OfTheLastReleasesManual_WorkWithTodaysCores(bool withItsOwnClient)
    {
        const string Version = ReleasedVersion.Latest;
        var own = Path.Combine(LabPaths.Repository, "artifacts", "released", Version, ClusterPrograms.Client);
        Assert.SkipUnless(File.Exists(own), $"Version {Version} is not built: run 'make released'.");
        using var checkout = new TestFolder();
        await Shell.RunAsync(
            LabPaths.Repository, $"git archive {Version} README.md docs | tar -x -C {checkout.Path}");

        await TypeAsync(
            checkout.Path, withItsOwnClient ? LabPaths.OnHost(own) : ClusterPrograms.OnHost(ClusterPrograms.Client));
    }

    private static async Task TypeAsync(string checkout, string client)
    {
        await using var running = await StartClusterAsync();
        var host = running.Lab["vapp1"];
        await RunAsync(host, Preparation, client, Scenario.Sample("clusters/web-service/cluster.conf"));
        await running.WaitForAsync(
            s => s.Resources.Any(r => r is { Name: "web", State: RunState.Started }), "the documents' own resource");

        var failures = new List<string>();
        var blocks = Documents(checkout).SelectMany(file => CommandBlock.Read(checkout, file)).ToList();
        Assert.NotEmpty(blocks);
        foreach (var block in blocks.Where(block => block.RunBy is null))
        {
            var judged = block.Commands.Select(command => $"{command}\njudge $? {Quote(command)}");
            var result = await host.ExecuteAsync(
                ["sh", "-c", string.Join('\n', [Judge, block.Before, .. judged])], BlockTimeout, Cancellation);
            if (result.ExitCode != 0)
            {
                failures.Add($"{block.Place}: {result.Error.Trim()}");
            }

            await RunAsync(host, "sh /run/services/service start microkerneld");
            await running.WaitForAsync(
                host.Name, s => s.Quorate && s.Transition is null, $"a cluster at rest after {block.Place}",
                Scenario.Patience);
        }

        Assert.True(failures.Count == 0, string.Join('\n', failures));
    }

    private static IEnumerable<string> Documents(string checkout) =>
        Directory.EnumerateFiles(Path.Combine(checkout, "docs"), "*.md", SearchOption.AllDirectories)
            .Select(file => Path.GetRelativePath(checkout, file)).Order(StringComparer.Ordinal)
            .Prepend("README.md");

    private static string Quote(string text) => $"'{text.Replace("'", @"'\''", StringComparison.Ordinal)}'";

    private static async Task RunAsync(Host host, string script, params string[] arguments) =>
        (await host.ExecuteAsync(["sh", "-c", script, "sh", .. arguments], BlockTimeout, Cancellation)).EnsureSuccess();
}
