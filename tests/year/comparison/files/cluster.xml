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
    <clone id="disks">
      <meta_attributes id="disks-meta">
        <nvpair id="disks-promotable" name="promotable" value="true"/>
        <nvpair id="disks-notify" name="notify" value="true"/>
      </meta_attributes>
      <primitive id="disk" class="ocf" provider="linbit" type="drbd">
        <instance_attributes id="disk-parameters">
          <nvpair id="disk-resource" name="drbd_resource" value="plain"/>
        </instance_attributes>
        <operations>
          <op id="disk-monitor-promoted" name="monitor" interval="29s" role="Promoted"/>
          <op id="disk-monitor-unpromoted" name="monitor" interval="31s" role="Unpromoted"/>
        </operations>
      </primitive>
    </clone>
    <group id="books">
      <primitive id="data-files" class="ocf" provider="heartbeat" type="Filesystem">
        <instance_attributes id="data-files-parameters">
          <nvpair id="data-files-device" name="device" value="/dev/drbd1"/>
          <nvpair id="data-files-directory" name="directory" value="/srv/data"/>
          <nvpair id="data-files-fstype" name="fstype" value="ext4"/>
        </instance_attributes>
        <operations><op id="data-files-monitor" name="monitor" interval="20s"/></operations>
      </primitive>
      <primitive id="ledger-app" class="systemd" type="ledger">
        <operations><op id="ledger-app-monitor" name="monitor" interval="60s"/></operations>
      </primitive>
      <primitive id="ledger-ip" class="ocf" provider="heartbeat" type="IPaddr2">
        <instance_attributes id="ledger-ip-parameters">
          <nvpair id="ledger-ip-ip" name="ip" value="10.1.4.152"/>
          <nvpair id="ledger-ip-cidr_netmask" name="cidr_netmask" value="24"/>
        </instance_attributes>
        <operations><op id="ledger-ip-monitor" name="monitor" interval="10s"/></operations>
      </primitive>
    </group>
  </resources>
  <constraints>
    <rsc_colocation id="books-with-disk" rsc="books" with-rsc="disks" with-rsc-role="Promoted" score="INFINITY"/>
    <rsc_order id="books-after-disk" first="disks" first-action="promote" then="books" then-action="start"/>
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
