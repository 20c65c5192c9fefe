using Microkernel.Drill.Hosts.Services;

namespace Microkernel.Drill.Tests;

public sealed class ReplacedLibrariesTests
{
    [Theory]
    [InlineData("/usr/lib/x86_64-linux-gnu/libssl.so.3 (deleted)", true)]
    [InlineData("/usr/lib64/libssl.so.3.2.2;6789abcd (deleted)", true)]
    [InlineData("/usr/lib/x86_64-linux-gnu/libssl.so.3", false)]
    [InlineData("/tmp/libunpacked.so (deleted)", false)]
    [InlineData("/dev/zero (deleted)", false)]
    public void Unit_ThatUsesAReplacedLibrary_GetsTheAdviceToPatch(string file, bool isAdvised)
    {
        var problems = ReplacedLibraries.Judge(
            "b", "MainPID=7\nId=web.service\n", _ => $"7f00-7f10 r-xp 00000000 fe:01 42    {file}\n");

        Assert.Equal(isAdvised, problems.Any(one => one.Remedy.Contains("node patch", StringComparison.Ordinal)));
    }
}
