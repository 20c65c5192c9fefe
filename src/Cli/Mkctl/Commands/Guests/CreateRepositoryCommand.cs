using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Commands.Create;
using Microkernel.Cli.Commands.Volumes;
using Microkernel.V1;

namespace Microkernel.Cli.Commands.Guests;

/// <summary><c>mkctl create repository</c>.</summary>
internal sealed class CreateRepositoryCommand : StorageChangeCommand
{
    private readonly Argument<string> _name = new("NAME") { Description = "Name of the repository in the cluster." };

    private readonly Argument<string> _location = new("LOCATION")
    {
        Description = "A directory that all hosts have mounted, sftp:USER@HOST:/PATH, or s3:HOST/BUCKET.",
    };

    private readonly Option<string?> _password = new("--password-file")
    {
        Description = "A local file with the password that encrypts its backups.",
        HelpName = "FILE",
        Required = true,
    };

    private readonly Option<string?> _keyId = new("--access-key-id")
    {
        Description = "For S3, the id of the access key.",
        HelpName = "ID",
    };

    private readonly Option<string?> _keySecret = new("--secret-key-file")
    {
        Description = "For S3, a local file with the secret of the access key.",
        HelpName = "FILE",
    };

    /// <summary>Creates the command.</summary>
    public CreateRepositoryCommand(CommandEnvironment environment)
        : base("repository", "Declare a repository of restic, for small and encrypted backups of guests.", environment)
    {
        Add(_name);
        Add(_location);
        Add(_password);
        Add(_keyId);
        Add(_keySecret);
        AddCommonOptions();
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl create repository nas sftp:nas:/srv/guests --password-file password",
            "To use it: mkctl set web backup-repository=nas"),
    ];

    /// <inheritdoc/>
    protected override Task<IReadOnlyList<V1.Object>> ChangeAsync(
        CommandSession session, CancellationToken cancellation)
    {
        var recipe = new RepositoryRecipe
        {
            Name = session.Value(_name),
            Location = session.Value(_location),
            Password = LocalFiles.Read(session, _password) ?? "",
            AccessKeyId = session.Value(_keyId) ?? "",
            SecretAccessKey = LocalFiles.Read(session, _keySecret) ?? "",
        };
        return RecipeCalls.ExpandAsync(session, new() { Repository = recipe }, OptionOf, cancellation);
    }

    private string OptionOf(string field) => field switch
    {
        "location" => _location.Name,
        "password" => _password.Name,
        "access_key_id" => _keyId.Name,
        "secret_access_key" => _keySecret.Name,
        _ => _name.Name,
    };
}
