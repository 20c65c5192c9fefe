using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Microkernel.Drill.Checks;
using Microkernel.Drill.Hosts;
using Microkernel.V1;
using static Microkernel.V1.HostNeed.Types;
using static Microkernel.V1.HostQuestion.Types;

namespace Microkernel.Drill.Tests;

public sealed class ServiceComparisonTests : IDisposable
{
    private readonly TestFolder _folder = new();
    private readonly ManualTime _time = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("listen 80;", "# since May\n\n\tlisten   80;  # plain\n", false)]
    [InlineData("a { b 1; c 2; }", "a {\n b 1;\n c 2;\n}", false)]
    [InlineData("A=1\nB=2", "B=2\nA=1", false)]
    [InlineData("listen 80;\nworker_processes 4;", "listen 80;\nworker_processes auto;", false)]
    [InlineData("<a/>", "<!-- one\ntwo -->\n<a/>", false)]
    [InlineData("PORT=80\nMODE=prod", "MODE=\"prod\"\nPORT=80", false)]
    [InlineData("[a]\nport=80", "[a]\nport = 80", false)]
    [InlineData("{\n \"a\": 1,\n \"b\": [2]\n}", """{"b":[2],"a":1}""", false)]
    [InlineData("""{"b":[1,2]}""", """{"b":[2,1]}""", true)]
    [InlineData("A=\"b c\"", "A=b c", true)]
    [InlineData("listen 80;", "listen 81;", true)]
    [InlineData("allow a;\ndeny all;", "deny all;\nallow a;", true)]
    [InlineData("word \"a #1\"", "word \"a #2\"", true)]
    [InlineData("cache_port=1", "cache_port=2", true)]
    public async Task Settings_ThatDiffer_WarnOnlyIfTheMeaningMayDiffer(string here, string there, bool warns) =>
        Assert.Equal(warns ? [DrillWeight.Warning] : [], (await CompareAsync(here, there)).Select(one => one.Weight));

    [Theory]
    [InlineData("shop", 9, null)]
    [InlineData("other", 9, DrillWeight.Warning)]
    [InlineData("shop", -1, DrillWeight.Obstacle)]
    public async Task Certificate_OfTheStandby_MustBeValidForTheSameName(string name, int days, DrillWeight? weight) =>
        Assert.Equal(
            weight, (await CompareAsync(Certificate("shop", 5), Certificate(name, days))).SingleOrDefault()?.Weight);

    [Fact]
    public async Task Script_WhoseImportIsMissing_WouldNotStart()
    {
        var cancellation = TestContext.Current.CancellationToken;
        var script = new HostQuestion { Kind = Kind.Path, Use = Use.Program, Name = _folder.File("app.py") };
        var host = new HostInspector(_folder.Path, _time);
        await File.WriteAllTextAsync(script.Name, "import sys, orders", cancellation);
        var there = await host.FindAsync([script], cancellation);
        await File.WriteAllTextAsync(_folder.File("orders.py"), "pass", cancellation);
        var here = await host.FindAsync([script], cancellation);

        var found = Assert.Single(Judge(script, here[0], there[0], new Provisions()));

        Assert.True(found.FailsStart);
        Assert.EndsWith("imports the module orders, which is missing", found.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void UnitAndUser_OfOneName_AreTwoFindings() => Assert.Distinct(
        ((Kind[])[Kind.Unit, Kind.User]).Select(kind =>
            Judge(new() { Kind = kind, Name = "app" }, new() { Type = "any" }, new(), new()).Single().Subject));

    [Fact]
    public async Task Settings_WithAPasswordThatLooksLikeAPath_DoNotRevealIt() => Assert.DoesNotContain(
        "s3cret", (await LookAsync("password = /s3cret/s3cret")).ToString(), StringComparison.Ordinal);

    [Theory]
    [InlineData("tcp 0.0.0.0:80", 0)]
    [InlineData("tcp 0.0.0.0:81", 1)]
    public void Port_InUse_CountsUnlessItsResourceWouldLeave(string freed, int findings)
    {
        var held = new HostFact { Type = "port", Traits = { [Traits.Holder] = "nginx" } };

        Assert.Equal(findings, Judge(
            new() { Kind = Kind.Port, Name = "tcp 0.0.0.0:80" }, held, held,
            new() { Freed = [SocketName.Parse(freed)!] }).Count);
    }

    [Theory]
    [InlineData("bind() to 10.0.0.5:80 failed", 0)]
    [InlineData("cannot load certificate key", 1)]
    public void ConfigurationTest_BehindAnAddress_CountsUnlessItMissesThatAddress(string failure, int findings) =>
        Assert.Equal(findings, Judge(
            new() { Kind = Kind.ConfigurationTest, Name = "/usr/sbin/nginx" }, new() { Type = "test" },
            new() { Type = "test", Defect = failure }, new() { Addresses = ["10.0.0.5"] }).Count);

    private static List<Difference> Judge(HostQuestion question, HostFact here, HostFact there, Provisions provisions)
    {
        var comparison = new ServiceComparison("a", "b", new HostFact(), provisions);
        comparison.Add([new Sighting(new Dependency(question, Evidence.Used), here, there)]);
        return comparison.Judge(new HostFact());
    }

    private string Certificate(string name, int days)
    {
        using var key = ECDsa.Create();
        using var certificate = new CertificateRequest($"CN={name}", key, HashAlgorithmName.SHA256)
            .CreateSelfSigned(_time.GetUtcNow().AddDays(-9), _time.GetUtcNow().AddDays(days));
        return certificate.ExportCertificatePem();
    }

    private HostQuestion Settings => new() { Kind = Kind.Path, Use = Use.Configuration, Name = _folder.File("a.conf") };

    private async Task<List<Difference>> CompareAsync(string here, string there) =>
        Judge(Settings, await LookAsync(here), await LookAsync(there), new Provisions());

    private async Task<HostFact> LookAsync(string content)
    {
        var cancellation = TestContext.Current.CancellationToken;
        await File.WriteAllTextAsync(Settings.Name, content, cancellation);
        return (await new HostInspector(_folder.Path, _time).FindAsync([Settings], cancellation))[0];
    }
}
