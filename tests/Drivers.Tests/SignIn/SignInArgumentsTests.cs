namespace Microkernel.Drivers.Tests.SignIn;

public sealed class SignInArgumentsTests
{
    [Theory]
    [InlineData("--group root=wheel", "--group: 'root=wheel': expected admin, operator or viewer")]
    [InlineData("--oidc-group admin=", "--oidc-group: 'admin=': expected")]
    [InlineData("--session-lifetime 8", "--session-lifetime: '8': expected 1m to 720h")]
    [InlineData("--oidc-issuer http://id.invalid --oidc-client-id ha", "expected an https URL")]
    [InlineData("--oidc-issuer https://id.invalid", "--oidc-issuer needs --oidc-client-id")]
    [InlineData(
        "--oidc-issuer https://id.invalid --oidc-client-id ha --oidc-secret-file /nowhere",
        "--oidc-secret-file: '/nowhere'")]
    public async Task Start_WithAWrongOption_NamesItAndEnds(string options, string message)
    {
        using var folder = new TestFolder();

        var ended = await Subprocess.RunAsync(
            TestedProgram.PathOf("microkernel-signin"),
            [.. options.Split(' '), "--driver-dir", folder.Path]);

        Assert.Equal(2, ended.ExitCode);
        Assert.Contains(message, ended.Error, StringComparison.Ordinal);
    }
}
