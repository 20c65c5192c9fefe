using Microkernel.Driver;

namespace Microkernel.Drivers.Ocf;

/// <summary>The parameters of a scheduled job.</summary>
internal sealed record JobSettings(string Calendar, string? Command, string? Unit, string? User, bool IsRepeatable)
{
    /// <exception cref="AgentArgumentException">One is missing or malformed.</exception>
    public static JobSettings Read(AgentParameters parameters, string node)
    {
        var reader = new ParameterReader(parameters, node);
        var settings = new JobSettings(
            reader.Required("calendar"), reader.Text("command"), reader.Text("unit"), reader.Text("user"),
            reader.Flag("repeatable") ?? false);
        return settings switch
        {
            _ when (settings.Command is null) == (settings.Unit is null) =>
                throw reader.Wrong("command", "either a shell command, or the parameter unit"),
            _ when parameters.SecretValues.Any() =>
                throw reader.Wrong("command", "no secret, as systemd shows it to every user: put that into a File"),
            { Unit: not null, User: not null } => throw reader.Wrong("user", "none, as the unit names its own"),
            _ => settings,
        };
    }
}
