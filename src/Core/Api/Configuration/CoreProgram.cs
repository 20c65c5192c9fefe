namespace Microkernel.Api.Configuration;

/// <summary>The command-line interface by which one version of the core queries the program of another.</summary>
internal static class CoreProgram
{
    /// <summary>First word that it prints when it is asked whether it takes these settings; its version
    /// follows.</summary>
    public const string Name = "microkerneld";

    /// <summary>Flag by which it is asked.</summary>
    public const string CheckOption = "check";
}
