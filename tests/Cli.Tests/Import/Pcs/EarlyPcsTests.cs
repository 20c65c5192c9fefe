namespace Microkernel.Import.Tests.Pcs;

/// <summary>Commands that early versions of pcs 0.9 had under other names.</summary>
public class EarlyPcsTests
{
    private const string Before = """
        pcs resource create db pgsql op start timeout=90s
        pcs resource create addr IPaddr2 ip=192.0.2.10 --group site
        pcs resource create app Dummy --group site
        pcs resource create twin Stateful --master
        pcs resource disable app
        pcs constraint order db then site id=late
        pcs constraint colocation add site with db
        pcs constraint location add home db east 50

        """;

    [Theory]
    [InlineData("resource add_operation db stop interval=0 timeout=300s", "resource op add db stop timeout=300s")]
    [InlineData("resource remove_operation db start timeout=90s", "resource op remove db start timeout=90s")]
    [InlineData("resource stop db", "resource disable db")]
    [InlineData("resource start app", "resource enable app")]
    [InlineData("resource rsc defaults resource-stickiness=7", "resource defaults resource-stickiness=7")]
    [InlineData("resource group remove_resource site app", "resource group remove site app")]
    [InlineData("resource unmaster twin", "resource unclone twin")]
    [InlineData("constraint rm late", "constraint remove late")]
    [InlineData("constraint order rm db", "constraint order remove db")]
    [InlineData("constraint colocation rm site db", "constraint colocation remove site db")]
    [InlineData("constraint location rm home", "constraint location remove home")]
    public void Command_UnderItsEarlyName_DoesTheSame(string early, string later)
    {
        var objects = ImportedTexts.Of($"{Before}pcs {early}").Objects;

        Assert.Equal(ImportedTexts.Of($"{Before}pcs {later}").Objects, objects);
        Assert.NotEqual(ImportedTexts.Of(Before).Objects, objects);
    }
}
