using Microkernel.Cli.CommandLine;
using Microkernel.V1;

namespace Microkernel.Cli.Commands.Security;

/// <summary><c>mkctl secret rotate-key</c>: changes the key that secrets are sealed with.</summary>
internal sealed class SecretRotateKeyCommand(CommandEnvironment environment)
    : ClusterCommand("rotate-key", "Re-encrypt every secret with a new key; every node must be online.", environment)
{
    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
        [("mkctl secret rotate-key", "Run it after a node's disk is lost, or somebody with root access leaves.")];

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        var answer = await session.CallAsync(
            "Changing the data key",
            (invoker, options) => new IdentityService.IdentityServiceClient(invoker).RotateDataKeyAsync(
                new RotateDataKeyRequest(), options),
            cancellation);
        session.Print(
            answer, [$"{answer.Id}"],
            () => session.Out.WriteLine(
                $"Data key {answer.Id} is in use; {answer.Resealed} secrets and keys re-encrypted."));
        session.Remark("Save /etc/microkernel again: the secrets in later backups need the new key.");
        return ExitCodes.Ok;
    }
}
