using Grpc.Core;
using Microkernel.Api.Configuration;
using Microkernel.Api.Objects;

namespace Microkernel.Core.Tests.Api;

public sealed class ManifestParserTests
{
    [Fact]
    public async Task Read_TextBeyondTheLimit_IsRefused() => Assert.Equal(
        StatusCode.InvalidArgument,
        (await FailureAsync("/bin/false", new string('#', ManifestParser.CharactersMax + 1))).StatusCode);

    [Theory]
    [InlineData("/nonexistent/mkctl", "/nonexistent/mkctl cannot be started")]
    [InlineData("/bin/false", "/bin/false exited with 1")]
    public async Task Read_WithoutAWorkingMkctl_NamesCauseAndSetting(string program, string cause)
    {
        var failure = await FailureAsync(program, "kind: Group");

        Assert.Equal(StatusCode.Unavailable, failure.StatusCode);
        Assert.Contains($"n1 cannot read manifests: {cause}", failure.Detail, StringComparison.Ordinal);
        Assert.Contains("setting 'mkctl'", failure.Detail, StringComparison.Ordinal);
    }

    private static async Task<Status> FailureAsync(string program, string text) =>
        (await Assert.ThrowsAsync<RpcException>(() =>
            new ManifestParser(new CoreOptions { Node = "n1", Mkctl = program }, TimeProvider.System)
                .ReadAsync(text, TestContext.Current.CancellationToken))).Status;
}
