// Checks Grafana dashboards against the types of @grafana/schema. Prints a line for each finding; exit code 1 when there is one.
//
// usage: node check.js FILE...
import { readFileSync } from 'node:fs';
import { basename } from 'node:path';
import Ajv from 'ajv';
import { createGenerator } from 'ts-json-schema-generator';

const types = `${import.meta.dirname}/node_modules/@grafana/schema/dist/types/raw`;
const ajv = new Ajv({ allErrors: true, strict: false });

function validator(module, type) {
  const path = `${types}/${module}/x/types.gen.d.ts`;
  return ajv.compile(createGenerator({ path, type, skipTypeCheck: true, additionalProperties: false }).createSchema(type));
}

const isDashboard = validator('dashboard', 'Dashboard');
const isRow = validator('dashboard', 'RowPanel');
const isPanel = validator('dashboard', 'Panel');
const ofPanels = {
  stat: { options: validator('composable/stat/panelcfg', 'Options') },
  table: { options: validator('composable/table/panelcfg', 'Options') },
  timeseries: {
    options: validator('composable/timeseries/panelcfg', 'Options'),
    fields: validator('composable/timeseries/panelcfg', 'FieldConfig'),
  },
  'state-timeline': {
    options: validator('composable/statetimeline/panelcfg', 'Options'),
    fields: validator('composable/statetimeline/panelcfg', 'FieldConfig'),
  },
};

let findings = 0;

function check(validate, value, where) {
  if (validate(value)) return;
  for (const error of validate.errors) {
    findings++;
    console.log(`${where}${error.instancePath} ${error.message} ${JSON.stringify(error.params)}`);
  }
}

for (const file of process.argv.slice(2)) {
  const { panels, ...dashboard } = JSON.parse(readFileSync(file));
  check(isDashboard, dashboard, basename(file));
  for (const panel of panels) {
    const where = `${basename(file)}: panel '${panel.title}'`;
    if (panel.type === 'row') {
      check(isRow, panel, where);
      continue;
    }
    check(isPanel, panel, where);
    const known = ofPanels[panel.type];
    if (!known) {
      findings++;
      console.log(`${where} has type '${panel.type}', expected one of ${Object.keys(ofPanels).join(', ')}`);
      continue;
    }
    check(known.options, panel.options, `${where} options`);
    if (known.fields) check(known.fields, panel.fieldConfig.defaults.custom, `${where} custom`);
  }
}
process.exitCode = findings ? 1 : 0;
