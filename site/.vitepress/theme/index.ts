import type { Theme } from 'vitepress';
import DefaultTheme from 'vitepress/theme';
import { defineAsyncComponent } from 'vue';
import { Diagram } from './diagram.js';
import './manual.css';
import './try.css';

// Loaded on demand, so that the other pages do not download the libraries.
const shootChecker = async () =>
  (await import('../../../examples/dashboard/dist/try/shoot-checker.js')).ShootChecker;
const nodeStepper = async () =>
  (await import('../../../examples/dashboard/dist/try/node-stepper.js')).NodeStepper;

export default {
  extends: DefaultTheme,
  enhanceApp({ app }) {
    app.component('Diagram', Diagram);
    app.component('ShootChecker', defineAsyncComponent(shootChecker));
    app.component('NodeStepper', defineAsyncComponent(nodeStepper));
  },
} satisfies Theme;
