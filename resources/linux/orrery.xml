<?xml version="1.0" encoding="UTF-8"?>
<mime-info xmlns="http://www.freedesktop.org/standards/shared-mime-info">
  <mime-type type="application/x-orrery">
    <comment>Replay of an Orrery lab run</comment>
    <comment xml:lang="de">Aufzeichnung eines Orrery-Laufs</comment>
    <icon name="orrery"/>
    <glob pattern="*.orrery"/>
  </mime-type>
</mime-info>
