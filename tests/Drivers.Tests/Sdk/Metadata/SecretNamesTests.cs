namespace Microkernel.Driver.Tests.Metadata;

public sealed class SecretNamesTests
{
    [Theory]
    [InlineData("private_key")]
    [InlineData("client_secret")]
    [InlineData("auth_token")]
    [InlineData("secret-key")]
    [InlineData("clientSecret")]
    [InlineData("APIKEY")]
    [InlineData("password.2")]
    [InlineData("on.n1.mutual-password")]
    [InlineData("shared-secret")]
    public void Name_OfASecret_IsOne(string name) => Assert.True(SecretNames.IsSecret(name));

    [Theory]
    [InlineData("passwd_method")]
    [InlineData("private_key_file")]
    [InlineData("cram-hmac-alg")]
    [InlineData("token_file")]
    [InlineData("bypass")]
    [InlineData("key")]
    [InlineData("")]
    public void Name_OfSomethingElse_IsNone(string name) => Assert.False(SecretNames.IsSecret(name));

    [Fact]
    public void EveryParameter_OfDebiansAgents_IsJudgedAsListed()
    {
        var sections = File.ReadAllText(Path.Combine(AppContext.BaseDirectory, "Metadata", "debian-parameters.txt"))
            .Split("[open]");
        var secret = Names(sections[0].Split("[secret]")[1]);
        var open = Names(sections[1]);
        Assert.True(secret.Length > 15 && open.Length > 900, $"{secret.Length} and {open.Length} names");

        Assert.DoesNotContain(secret, name => !SecretNames.IsSecret(name));
        Assert.DoesNotContain(open, SecretNames.IsSecret);
    }

    private static string[] Names(string text) =>
        text.Split([' ', '\n'], StringSplitOptions.RemoveEmptyEntries);
}
