using Microkernel.Api.Admitting;
using Microkernel.Core.Tests.Transitions;
using Microkernel.Kernel.State;

namespace Microkernel.Core.Tests.Api;

public sealed class ServiceRuleTests
{
    private static readonly V1.AgentTraitsInfo Nginx = new()
    {
        PackagedServices = { "nginx" },
        ConfigurationParameter = "configfile",
        PackagedConfigurations = { "/etc/nginx/nginx.conf" },
    };

    [Theory]
    [InlineData("lsb:nginx", "", true)]
    [InlineData("systemd:nginx.service", "configfile: /etc/nginx/nginx.conf", true)]
    [InlineData("systemd:nginx", "configfile: /srv/other.conf", false)]
    [InlineData("systemd:apache2", "", false)]
    public void Daemon_UnderASecondAgent_IsRefusedOnce(string unit, string parameters, bool isRefused)
    {
        var before = Snapshots.Online("a", "b").With([Tables.AgentTraits.Put("ocf:heartbeat:nginx", Nginx)])
            .Declare($"kind: Resource\nmetadata: {{ name: web }}\nspec: {{ agent: '{unit}' }}");

        var after = before.Declare("kind: Resource\nmetadata: { name: proxy }\n"
            + $"spec: {{ agent: 'ocf:heartbeat:nginx', parameters: {{ {parameters} }} }}");

        Assert.Equal(isRefused, ServiceRule.Check(before, after).Any());
        Assert.Empty(ServiceRule.Check(after, after.Resources("other")));
    }
}
