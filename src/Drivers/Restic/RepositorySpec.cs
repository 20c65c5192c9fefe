using Microkernel.Driver;

namespace Microkernel.Drivers.Restic;

/// <summary>The parameters of restic:repository, read and checked.</summary>
internal sealed class RepositorySpec
{
    /// <exception cref="AgentArgumentException">A parameter is missing or malformed.</exception>
    public RepositorySpec(AgentParameters parameters)
    {
        var reader = new ParameterReader(parameters, node: "");
        Location = RepositoryPath.IsLocation(reader.Required("location"))
            ? reader.Required("location")
            : throw reader.Wrong("location", RepositoryPath.ExpectedLocation);
        Password = reader.Required("password");
        // Without keys, restic would look for those of a cloud's machine, or of root.
        AccessKey = Location.StartsWith("s3:", StringComparison.Ordinal)
            ? (reader.Required("access-key-id").Trim(), reader.Required("secret-access-key").Trim())
            : null;
    }

    public string Location { get; }

    public string Password { get; }

    public (string Id, string Secret)? AccessKey { get; }
}
