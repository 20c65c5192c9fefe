<configuration>
  <crm_config>
    <cluster_property_set id="options">
      <nvpair id="options-load" name="load-threshold" value="10000%"/>
    </cluster_property_set>
  </crm_config>
  <resources>
    <primitive id="bmc1" class="stonith" type="fence_ipmilan">
      <instance_attributes id="bmc1-parameters">
        <nvpair id="bmc1-pcmk_host_list" name="pcmk_host_list" value="n1"/>
        <nvpair id="bmc1-pcmk_delay_base" name="pcmk_delay_base" value="5s"/>
        <nvpair id="bmc1-ip" name="ip" value="10.20.1.201"/>
        <nvpair id="bmc1-lanplus" name="lanplus" value="1"/>
        <nvpair id="bmc1-cipher" name="cipher" value="3"/>
        <nvpair id="bmc1-username" name="username" value="admin"/>
        <nvpair id="bmc1-password" name="password" value="secret7"/>
      </instance_attributes>
      <operations><op id="bmc1-monitor" name="monitor" interval="60s"/></operations>
    </primitive>
    <primitive id="bmc2" class="stonith" type="fence_ipmilan">
      <instance_attributes id="bmc2-parameters">
        <nvpair id="bmc2-pcmk_host_list" name="pcmk_host_list" value="n2"/>
        <nvpair id="bmc2-pcmk_delay_base" name="pcmk_delay_base" value="0s"/>
        <nvpair id="bmc2-ip" name="ip" value="10.20.1.202"/>
        <nvpair id="bmc2-lanplus" name="lanplus" value="1"/>
        <nvpair id="bmc2-cipher" name="cipher" value="3"/>
        <nvpair id="bmc2-username" name="username" value="admin"/>
        <nvpair id="bmc2-password" name="password" value="secret7"/>
      </instance_attributes>
      <operations><op id="bmc2-monitor" name="monitor" interval="60s"/></operations>
    </primitive>
    <group id="site">
      <primitive id="site-ip" class="ocf" provider="heartbeat" type="IPaddr2">
        <instance_attributes id="site-ip-parameters">
          <nvpair id="site-ip-ip" name="ip" value="10.1.4.152"/>
          <nvpair id="site-ip-cidr_netmask" name="cidr_netmask" value="24"/>
        </instance_attributes>
        <operations><op id="site-ip-monitor" name="monitor" interval="30s"/></operations>
      </primitive>
      <primitive id="site-web" class="lsb" type="httpd">
        <operations><op id="site-web-monitor" name="monitor" interval="60s"/></operations>
      </primitive>
    </group>
    <clone id="links">
      <primitive id="link" class="ocf" provider="heartbeat" type="ethmonitor">
        <instance_attributes id="link-parameters">
          <nvpair id="link-interface" name="interface" value="service"/>
          <nvpair id="link-only" name="link_status_only" value="true"/>
          <nvpair id="link-count" name="repeat_count" value="2"/>
          <nvpair id="link-interval" name="repeat_interval" value="2"/>
        </instance_attributes>
        <operations><op id="link-monitor" name="monitor" interval="5s"/></operations>
      </primitive>
    </clone>
  </resources>
  <constraints>
    <rsc_location id="site-needs-link" rsc="site">
      <rule id="site-needs-link-rule" score="-1000">
        <expression id="site-needs-link-test" attribute="ethmonitor-service" operation="eq" value="0"/>
      </rule>
    </rsc_location>
  </constraints>
  <rsc_defaults>
    <meta_attributes id="defaults">
      <nvpair id="defaults-stickiness" name="resource-stickiness" value="100"/>
    </meta_attributes>
  </rsc_defaults>
  <op_defaults>
    <meta_attributes id="operations">
      <nvpair id="operations-timeout" name="timeout" value="240s"/>
    </meta_attributes>
  </op_defaults>
</configuration>
