using System.Formats.Tar;
using System.IO.Compression;
using Microkernel.Cli.Reports;
using Microkernel.Cli.Tests.Cluster;
using Microkernel.Cli.Tests.StatusView;
using Microkernel.V1;

namespace Microkernel.Cli.Tests.Reports;

public class ReportTests
{
    // Planted where secrets turn up in practice, each with a word of its own.
    private static readonly Dictionary<string, string> Planted = new()
    {
        ["a fence device's password that was not declared as a secret"] = "planted-ipmi-4711",
        ["the same, as an agent printed it"] = "planted-ipmi-4711",
        ["a password in a log line"] = "planted-log-4712",
        ["a password on a command line"] = "planted-line-4713",
        ["a community of SNMP"] = "planted-snmp-4714",
        ["a token"] = "mk1.cGxhbnRlZC10b2tlbi00NzE1LXBsYW50ZWQ",
        ["a private key"] = "cGxhbnRlZC1rZXktNDcxNg",
        ["a password in a File"] = "planted-file-4717",
    };

    [Fact]
    public async Task Report_SecretsEverywhere_HoldsNoneOfThem()
    {
        await using var cluster = await PlantedClusterAsync();
        var folder = Directory.CreateTempSubdirectory("mkctl-report");
        var file = Path.Combine(folder.FullName, "r.tar.gz");

        var run = await cluster.RunAsync("report", file, "-o", "json");

        Assert.Equal((0, ""), (run.ExitCode, run.Error));
        Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite, File.GetUnixFileMode(file));
        var parts = Read(file);
        Assert.All(Planted, secret => Assert.DoesNotContain(
            parts, part => part.Value.Contains(secret.Value, StringComparison.Ordinal)));

        // What is not secret is there, the place of the secret too.
        Assert.Contains("10.0.9.1", parts["r/cluster/objects.yaml"], StringComparison.Ordinal);
        Assert.Contains("the agent said", parts["r/cluster/events.jsonl"], StringComparison.Ordinal);
        Assert.Contains("********", parts["r/cluster/objects.yaml"], StringComparison.Ordinal);
        Assert.Contains("NAME=", parts["r/host/etc/os-release"], StringComparison.Ordinal);
        folder.Delete(recursive: true);
    }

    [Theory]
    [InlineData("passwd: x1234", "passwd: ********")]
    [InlineData("fence_apc --password x1234 -o status", "fence_apc --password ******** -o status")]
    [InlineData("{\"password\": \"x1234\", \"ip\": \"a\"}", "{\"password\": \"********\", \"ip\": \"a\"}")]
    [InlineData("store: etcd://root:x12/34@h,h2", "store: etcd://root:********@h,h2")]
    [InlineData(
        "Notify of db (ocf:a:b) ended Ok after 9 ms monitor: exit code 0, success + KEY=x1234\nnext",
        "Notify of db (ocf:a:b) ended Ok after 9 ms monitor: exit code 0 ********\nnext")]
    [InlineData("{ \"token\": { \"key\": \"a\" } }", "{ \"token\": { \"key\": \"a\" } }")]
    [InlineData("the tokens of a ring", "the tokens of a ring")]
    public void Clean_Text_TakesOutTheValueAlone(string text, string expected) =>
        Assert.Equal(expected, new SecretFilter().Clean(text));

    [Fact]
    public void Redact_Webhook_KeepsOnlyItsHostAndTheNamesOfItsHeaders()
    {
        var webhook = new V1.WebhookAlert { Url = "https://chat.example/T1/x1234", Headers = { ["X-Id"] = "x1234" } };

        SecretFilter.Redact([new V1.Object { Alert = new() { Webhook = webhook } }]);

        Assert.Equal(("https://chat.example/********", "********"), (webhook.Url, webhook.Headers["X-Id"]));
    }

    private static async Task<ScriptedCluster> PlantedClusterAsync()
    {
        var device = new V1.Object
        {
            Metadata = new ObjectMeta { Name = "ipmi" },
            FenceDevice = new FenceDeviceSpec
            {
                Agent = "fence_ipmilan",
                Parameters = { ["ip"] = "10.0.9.1", ["passwd"] = "planted-ipmi-4711" },
            },
        };
        var file = new V1.Object
        {
            Metadata = new ObjectMeta { Name = "users" },
            File = new FileSpec { Path = "/etc/site/users", Text = "anna planted-file-4717\n" },
        };
        var cluster = await ScriptedCluster.StartAsync();
        cluster.Answer<GetStatusRequest>(_ => SampleStatus.Troubled())
            .Answer<ListRequest>(_ => new ListResponse { Objects = { device, file } });
        string[] messages =
        [
            "the agent said planted-ipmi-4711", "login with password=planted-log-4712 failed",
            "ran fence_apc --password planted-line-4713 -o off", "snmpset -c public community: planted-snmp-4714",
            "joined with mk1.cGxhbnRlZC10b2tlbi00NzE1LXBsYW50ZWQ",
            "-----BEGIN PRIVATE KEY-----\ncGxhbnRlZC1rZXktNDcxNg\n-----END PRIVATE KEY-----",
        ];
        cluster.Events.AddRange(messages.Select((message, i) => new Event { Sequence = i + 1, Message = message }));
        return cluster;
    }

    private static Dictionary<string, string> Read(string file)
    {
        using var compressed = new GZipStream(File.OpenRead(file), CompressionMode.Decompress);
        using var archive = new TarReader(compressed);
        var parts = new Dictionary<string, string>();
        while (archive.GetNextEntry() is { } entry)
        {
            using var text = new StreamReader(entry.DataStream ?? Stream.Null);
            parts.Add(entry.Name, text.ReadToEnd());
        }

        return parts;
    }
}
