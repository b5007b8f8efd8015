// Generated from the types and doc comments in src/kinds by `npm run generate`. Do not edit.
import type { JsonSchema } from './json-schema.js';
import * as shared from './definitions.generated.js';

export const operatingSystemConfigSchema: JsonSchema = {
  "$schema": "http://json-schema.org/draft-07/schema#",
  "title": "OperatingSystemConfig",
  "type": "object",
  "properties": {
    "apiVersion": {
      "type": [
        "string",
        "null"
      ],
      "enum": [
        "extensions.gardener.cloud/v1alpha1",
        null
      ]
    },
    "kind": {
      "type": [
        "string",
        "null"
      ],
      "enum": [
        "OperatingSystemConfig",
        null
      ]
    },
    "metadata": {
      "$ref": "#/definitions/ObjectMeta"
    },
    "spec": {
      "type": "object",
      "allOf": [
        {
          "$ref": "#/definitions/OperatingSystemConfigSpec"
        }
      ]
    },
    "status": {
      "$ref": "#/definitions/OperatingSystemConfigStatus"
    }
  },
  "additionalProperties": false,
  "required": [
    "spec"
  ],
  "definitions": {
    "ObjectMeta": shared.$ObjectMeta,
    "OwnerReference": shared.$OwnerReference,
    "OperatingSystemConfigSpec": shared.$OperatingSystemConfigSpec,
    "ContainerdConfig": shared.$ContainerdConfig,
    "ContainerdPlugin": shared.$ContainerdPlugin,
    "RegistryConfig": shared.$RegistryConfig,
    "RegistryHost": shared.$RegistryHost,
    "Unit": shared.$Unit,
    "File": shared.$File,
    "OperatingSystemConfigInPlaceUpdates": shared.$OperatingSystemConfigInPlaceUpdates,
    "CredentialsRotation": shared.$CredentialsRotation,
    "OperatingSystemConfigStatus": shared.$OperatingSystemConfigStatus,
    "OSUpdate": shared.$OSUpdate,
    "SecretReference": shared.$SecretReference,
    "Condition": shared.$Condition,
    "GardenerLastOperation": shared.$GardenerLastOperation,
    "GardenerLastError": shared.$GardenerLastError,
  }
};
