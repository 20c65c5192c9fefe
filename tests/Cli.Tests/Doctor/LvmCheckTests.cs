using Microkernel.Cli.Doctor;
using Microkernel.Linux;
using Microkernel.V1;

namespace Microkernel.Cli.Tests.Doctor;

public sealed class LvmCheckTests
{
    private const string OurFilter = $"global_filter=[{GuestLinks.LvmRule}]";

    [Theory]
    [InlineData($"{OurFilter}\nobtain_device_list_from_udev=0", Severity.Info, "")]
    [InlineData("global_filter=[\"r|^/dev/drbd|\"]", Severity.Info, "")]
    [InlineData("use_devicesfile=1", Severity.Info, "")]
    [InlineData($"{OurFilter}\nobtain_device_list_from_udev=1", Severity.Warning, "obtain_device_list_from_udev")]
    [InlineData("global_filter=[\"a|sda|\",\"r|.*|\"]", Severity.Info, "")]
    [InlineData($"global_filter=[{GuestLinks.LvmRule},\"a|.|\"]", Severity.Warning, "remove the rule")]
    [InlineData("global_filter=\"r|sda|\"", Severity.Warning, GuestLinks.LvmRule)]
    public void Settings_ThatShowAGuestsVolume_GetARemedy(string settings, Severity severity, string remedy)
    {
        var finding = LvmCheck.Judge(settings);

        Assert.Equal(severity, finding.Severity);
        Assert.Contains(remedy, finding.Remedy, StringComparison.Ordinal);
    }
}
