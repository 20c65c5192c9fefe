namespace Microkernel.Cli.Migration;

/// <summary>How far a cut-over is. A take-over goes down this list and a roll-back up, one step at a time.</summary>
internal enum MigrationStep
{
    /// <summary>Nothing is imported.</summary>
    None,

    /// <summary>Pacemaker manages. Its configuration is declared here, in maintenance and with fencing off.</summary>
    Shadow,

    /// <summary>Pacemaker runs, and may be in maintenance. Its attributes count.</summary>
    Paused,

    /// <summary>Pacemaker is in maintenance or stopped. Our attributes count.</summary>
    Adopted,

    /// <summary>Microkernel manages, and Pacemaker cannot start. In no other step do we manage or fence.</summary>
    TakenOver,
}
