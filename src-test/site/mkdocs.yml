# Run ./build, not mkdocs. pages.py adds the pages and the navigation.
site_name: Paddock
site_description: A coordination service, and a drop-in replacement for Apache ZooKeeper
strict: true
use_directory_urls: false
theme:
  name: material
  font: false # The theme would load its fonts from another host.
  logo: icon.svg
  favicon: icon.svg
  features:
    - navigation.tabs
    - content.code.copy
extra_css:
  - site.css
plugins:
  - search:
      # An equals sign ends a word, so that a key finds its settings. A dot must not, or Material 8 would not find jute.maxbuffer.
      separator: '[\s\-,=()]+'
