using System.Net;
using Microkernel.Api.Audit;
using Microkernel.Api.Security;
using Microkernel.Security.Identities;
using Microsoft.AspNetCore.Http;

namespace Microkernel.Security.Tests.Authorization;

public sealed class TrustedProxiesTests
{
    [Theory]
    [InlineData("10.1.5.1", "192.0.2.7", "192.0.2.7")]
    [InlineData("10.1.5.1", "198.51.100.1, 192.0.2.7", "192.0.2.7")]
    [InlineData("10.1.5.1", "198.51.100.1, 192.0.2.7, 10.1.5.2", "192.0.2.7")]
    [InlineData("10.1.5.1", "::ffff:192.0.2.7", "192.0.2.7")]
    [InlineData("10.1.5.1", "192.0.2.7, unknown", "10.1.5.1")]
    [InlineData("10.1.6.1", "192.0.2.7", "10.1.6.1")]
    public async Task Origin_IsTheLastAddressThatIsNoTrustedProxy(string peer, string forwarded, string origin) =>
        Assert.Equal(origin, (await PassAsync(Caller.Stranger(peer), forwarded)).Origin);

    [Fact]
    public async Task Certificate_OfAProxy_IsNotLentToThoseBehindIt() =>
        Assert.Equal(Role.None, (await PassAsync(new Caller(Role.Admin, "proxy", "01", "10.1.5.1"), "192.0.2.7")).Role);

    private static async Task<Caller> PassAsync(Caller caller, string forwarded)
    {
        var context = new DefaultHttpContext { Request = { IsHttps = true } };
        context.Request.Headers["X-Forwarded-For"] = forwarded;
        context.Features.Set(caller);
        await new TrustedProxies([IPNetwork.Parse("10.1.5.0/24")]).PassAsync(context, _ => Task.CompletedTask);
        return context.Features.Get<Caller>()!;
    }
}
