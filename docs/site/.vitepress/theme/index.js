import DefaultTheme from 'vitepress/theme'
import { h } from 'vue'
import { data as code } from './hero.data.js'
import './style.css'

export default {
  extends: DefaultTheme,
  Layout: () =>
    h(DefaultTheme.Layout, null, {
      'home-hero-image': () => h('div', { class: 'hero-code vp-doc', innerHTML: code }),
    }),
}
