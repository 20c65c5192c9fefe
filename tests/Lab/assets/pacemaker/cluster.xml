<configuration>
  <crm_config>
    <cluster_property_set id="options">
      <nvpair id="options-stonith" name="stonith-enabled" value="false"/>
    </cluster_property_set>
  </crm_config>
  <resources>
    <group id="service">
      <primitive id="address" class="ocf" provider="heartbeat" type="IPaddr2">
        <instance_attributes id="address-parameters">
          <nvpair id="address-ip" name="ip" value="10.1.4.150"/>
          <nvpair id="address-mask" name="cidr_netmask" value="24"/>
          <nvpair id="address-nic" name="nic" value="service"/>
        </instance_attributes>
        <operations>
          <op id="address-monitor" name="monitor" interval="10s"/>
        </operations>
      </primitive>
      <primitive id="web" class="lsb" type="httpd">
        <operations>
          <op id="web-monitor" name="monitor" interval="10s"/>
        </operations>
      </primitive>
    </group>
  </resources>
</configuration>
