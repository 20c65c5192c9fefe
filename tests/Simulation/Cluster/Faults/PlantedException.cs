namespace Simulation.Cluster.Faults;

/// <summary>An internal error that a scenario has planted. Any other fails the simulation.</summary>
internal sealed class PlantedException : Exception;
