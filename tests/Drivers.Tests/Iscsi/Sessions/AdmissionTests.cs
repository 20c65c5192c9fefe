using Microkernel.Driver.V1;

namespace Microkernel.Drivers.Iscsi.Tests.Sessions;

/// <summary>Who is let in, and what a refused initiator gets to read.</summary>
public sealed class AdmissionTests : KernelTarget
{
    private const string Password = "correct-horse-1", MutualPassword = "battery-staple-2";

    private static readonly (string, string)[] Chap =
        [("user", "guest"), ("password", Password), ("mutual-user", "host"), ("mutual-password", MutualPassword)];

    [Fact]
    public async Task Chap_OfBothSides_LetsInWhoKnowsIt()
    {
        await OkAsync(Target, "disk", ResourceAction.Start, Export(Chap));

        await OkAsync(Session, "login", ResourceAction.Start, Login(Chap));
        Assert.Equal(2, Disks().Count);
    }

    [Theory]
    [InlineData("password", "authorization")]
    [InlineData("mutual-password", "non-retryable iSCSI login failure")]
    public async Task Chap_WithAWrongPassword_IsRefusedAndToldWithoutIt(string parameter, string expected)
    {
        await OkAsync(Target, "disk", ResourceAction.Start, Export(Chap));

        var wrong = Chap.Select(pair => pair.Item1 == parameter ? (parameter, "tr0ub4dor-and-3") : pair).ToArray();
        var refused = await Driver.ActAsync(Session, "login", ResourceAction.Start, Login(wrong));
        Assert.NotEqual(Outcome.Ok, refused.Outcome);
        Assert.Contains("iscsiadm", refused.Reason, StringComparison.Ordinal);
        Assert.Contains(expected, refused.Reason, StringComparison.Ordinal);
        Assert.DoesNotContain("tr0ub4dor", refused.ToString(), StringComparison.Ordinal);
        Assert.Empty(Disks());
    }

    [Fact]
    public async Task Initiator_ThatIsNotListed_IsRefused()
    {
        const string Friend = "iqn.2026-01.org.example:friend";
        await OkAsync(Target, "disk", ResourceAction.Start, Export(("initiators", Friend)));

        var refused = await Driver.ActAsync(Session, "login", ResourceAction.Start, Login());
        Assert.NotEqual(Outcome.Ok, refused.Outcome);
        Assert.Contains("iscsiadm", refused.Reason, StringComparison.Ordinal);
        await OkAsync(Session, "login", ResourceAction.Start, Login(("initiator-name", Friend)));
    }

    [Fact]
    public async Task Target_ThatIsNotThere_IsNamedWithThoseThatAre()
    {
        await OkAsync(Target, "disk", ResourceAction.Start, Export());

        var other = Login(("target", "iqn.2026-01.org.example:other"));
        var refused = await Driver.ActAsync(Session, "other", ResourceAction.Start, other);
        Assert.Contains(" has no target iqn.2026-01.org.example:other, but ", refused.Reason, StringComparison.Ordinal);
        Assert.Contains(Iqn, refused.Reason, StringComparison.Ordinal);
    }
}
