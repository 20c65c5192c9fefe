using Microkernel.Api.Configuration;

namespace Microkernel.Core.Configuration;

/// <summary>Where the command line says that the settings are.</summary>
internal sealed record SettingSources(string? File, IReadOnlyDictionary<string, string> Flags)
{
    public CoreOptions Load() => CoreOptionsLoader.Load(File, Flags, Environment.GetEnvironmentVariable);
}
