using System.Text;
using Microkernel.Api.Audit;
using Microkernel.Api.Configuration;
using Microkernel.Api.Security;
using Microkernel.Api.WebConsole;
using Microkernel.Security.Identities;
using Microsoft.AspNetCore.Http;

namespace Microkernel.Core.Tests.WebConsole;

public sealed class ConsoleFilesTests : IDisposable
{
    private readonly DirectoryInfo _root = Directory.CreateTempSubdirectory("console");
    private readonly CallRateLimiter _rateLimiter = new(TimeProvider.System);
    private readonly string _installed;

    public ConsoleFilesTests()
    {
        _installed = _root.CreateSubdirectory("console").FullName;
        File.WriteAllText(Path.Combine(_installed, "index.html"), "page");
        File.WriteAllText(Path.Combine(_installed, "index-1a.js"), "script");
        File.WriteAllText(Path.Combine(_installed, "index-1a.js.br"), "small");
        File.WriteAllText(Path.Combine(_installed, ".hidden.js"), "hidden");
        File.WriteAllText(Path.Combine(_root.FullName, "other.js"), "other");
    }

    public void Dispose()
    {
        _root.Delete(recursive: true);
    }

    [Theory]
    [InlineData("/", "", "page")]
    [InlineData("/index-1a.js", "", "script")]
    [InlineData("/index-1a.js", "gzip, br", "small")]
    public async Task Get_AFile_IsSentUnderAStrictPolicy(string path, string encodings, string content)
    {
        var (response, body) = await GetAsync(path, encodings);

        Assert.Equal(content, body);
        Assert.Equal(content == "small" ? "br" : "", response.Headers.ContentEncoding.ToString());
        Assert.StartsWith(
            "default-src 'none'; script-src 'self'", response.Headers.ContentSecurityPolicy, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("/missing.js")]
    [InlineData("/../other.js")]
    [InlineData("/.hidden.js")]
    [InlineData("/index-1a.js.br")]
    [InlineData("/microkernel.v1.ObjectService/List")]
    public async Task Get_AnythingElse_IsNotFound(string path) =>
        Assert.Equal(StatusCodes.Status404NotFound, (await GetAsync(path)).Response.StatusCode);

    [Fact]
    public async Task Policy_LetsThePageCallTheMembersAndNobodyElse() => Assert.EndsWith(
        "; connect-src 'self' https://10.0.0.1:7400 https://a:7400 https://b:7500",
        (await GetAsync("/")).Response.Headers.ContentSecurityPolicy, StringComparison.Ordinal);

    [Fact]
    public async Task Get_WithoutThePackage_NamesIt()
    {
        Directory.Delete(_installed, recursive: true);

        var (response, body) = await GetAsync("/");

        Assert.Equal(StatusCodes.Status404NotFound, response.StatusCode);
        Assert.Contains("microkernel-console", body, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Post_IsACall_AndIsPassedOn()
    {
        var passed = false;
        var context = Request("POST", "/");

        await Files().PassAsync(context, _ =>
        {
            passed = true;
            return Task.CompletedTask;
        });

        Assert.True(passed);
    }

    private ConsoleFiles Files() =>
        new(new CoreOptions { ConsoleDirectory = _installed }, _rateLimiter, FixedMembers.Of(
            "a=1@10.0.0.1:7400,[fd00::1]:7400", "b=2@b:7500"));

    private async Task<(HttpResponse Response, string Body)> GetAsync(string path, string encodings = "")
    {
        var context = Request("GET", path);
        context.Request.Headers.AcceptEncoding = encodings;
        using var body = new MemoryStream();
        context.Response.Body = body;
        await Files().PassAsync(context, _ => throw new InvalidOperationException("it is no call"));
        return (context.Response, Encoding.UTF8.GetString(body.ToArray()));
    }

    private static DefaultHttpContext Request(string method, string path)
    {
        var context = new DefaultHttpContext { Request = { Method = method, Path = path } };
        context.Features.Set(new Caller(Role.None, "", "", "10.0.0.1"));
        return context;
    }
}
