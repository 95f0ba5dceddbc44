<?xml version="1.0" encoding="UTF-8"?>
<mime-info xmlns="http://www.freedesktop.org/standards/shared-mime-info">
  <mime-type type="application/x-lightcone-trace">
    <comment>Lightcone trace</comment>
    <comment xml:lang="zh_CN">Lightcone 跟踪记录</comment>
    <icon name="application-x-lightcone-trace"/>
    <magic priority="60">
      <match type="string" offset="0" value="\x89LCONE\r\n"/>
    </magic>
    <glob pattern="*.lightcone"/>
  </mime-type>
  <mime-type type="text/x-lightcone-scenario">
    <comment>Lightcone scenario</comment>
    <comment xml:lang="zh_CN">Lightcone 场景</comment>
    <sub-class-of type="text/plain"/>
    <icon name="text-x-lightcone-scenario"/>
    <glob pattern="*.scenario"/>
  </mime-type>
</mime-info>
