using Microkernel.Driver.V1;

namespace Microkernel.Drivers.Ocf.Tests.Ocf;

public sealed class TracedScriptTests
{
    [Theory]
    [InlineData("lsb:traced", "x1234")]
    [InlineData("ocf:site:traced", "x1234")]
    [InlineData("ocf:site:traced", "first line\nx1234")]
    public async Task Reason_OfAScriptWithSetX_QuotesNothingOfItsTrace(string agent, string secret)
    {
        using var folder = new TestFolder();
        var scripts = Directory.CreateDirectory(folder.File("resource.d/site")).FullName;
        folder.Script("resource.d/site/traced", $"#!/bin/sh\nset -x\nfalse '{secret}'\n");
        await using var driver = await OcfDriver.StartAsync(folder.Path, scripts);

        var ended = await driver.ActAsync(agent, ResourceAction.Start);

        Assert.Contains("x1234", ended.Output, StringComparison.Ordinal);
        Assert.DoesNotContain("x1234", ended.Reason, StringComparison.Ordinal);
    }
}
