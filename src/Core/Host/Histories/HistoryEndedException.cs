namespace Microkernel.Core.Histories;

/// <summary>What this core has read belongs to a history that a restore has ended, so it starts over.</summary>
internal sealed class HistoryEndedException(string message) : Exception(message);
