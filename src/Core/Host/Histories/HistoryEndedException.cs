namespace Microkernel.Core.Histories;

/// <summary>What this core has read belongs to a history that has ended or may have, so it starts over.</summary>
internal sealed class HistoryEndedException(string message) : Exception(message);
