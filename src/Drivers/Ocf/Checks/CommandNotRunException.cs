namespace Microkernel.Drivers.Ocf;

/// <summary>A command lacks its program or its user, so its failure says nothing about what it checks.</summary>
internal sealed class CommandNotRunException(string message) : Exception(message);
