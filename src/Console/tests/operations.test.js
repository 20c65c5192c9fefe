// Every job, recipe and command that mkctl has can be started and followed in the console.
import "./operations/commands.js";
import "./operations/databases.js";
import "./operations/guests.js";
import "./operations/jobs.js";
