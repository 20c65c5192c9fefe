<?xml version="1.0"?>
<!-- Made up: a saved CIB with its state. -->
<cib crm_feature_set="3.6.1" validate-with="pacemaker-3.0" epoch="12" num_updates="3" admin_epoch="0" have-quorum="1">
  <configuration>
    <crm_config>
      <cluster_property_set id="opts">
        <nvpair id="opts-1" name="no-quorum-policy" value="ignore"/>
        <nvpair id="opts-2" name="dc-version" value="2.1.5"/>
        <nvpair id="opts-3" name="stonith-action" value="reboot"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="left"/>
      <node id="2" uname="right"/>
    </nodes>
    <resources>
      <!-- The address that clients know. -->
      <primitive id="address" class="ocf" provider="heartbeat" type="IPaddr2">
        <instance_attributes id="address-p">
          <nvpair id="address-p-ip" name="ip" value="10.2.2.2"/>
        </instance_attributes>
        <operations>
          <op id="address-m" name="monitor" interval="10s" OCF_CHECK_LEVEL="10"/>
        </operations>
      </primitive>
      <clone id="disk-clone">
        <meta_attributes id="disk-m">
          <nvpair id="disk-m-p" name="promotable" value="true"/>
          <nvpair id="disk-m-n" name="notify" value="true"/>
          <nvpair id="disk-m-i" name="interleave" value="true"/>
        </meta_attributes>
        <primitive id="disk" class="ocf" provider="linbit" type="drbd">
          <instance_attributes id="disk-p">
            <nvpair id="disk-p-r" name="drbd_resource" value="r0"/>
          </instance_attributes>
        </primitive>
      </clone>
      <primitive id="shooter" class="stonith" type="fence_ipmilan">
        <instance_attributes id="shooter-p">
          <nvpair id="shooter-p-l" name="pcmk_host_list" value="left right"/>
          <nvpair id="shooter-p-p" name="password" value="s3cr3t"/>
        </instance_attributes>
      </primitive>
      <primitive id="old" class="heartbeat" type="IPaddr">
        <instance_attributes id="old-p">
          <nvpair id="old-p-1" name="1" value="10.2.2.3/24/eth0"/>
        </instance_attributes>
      </primitive>
    </resources>
    <constraints>
      <rsc_colocation id="c1" score="INFINITY" rsc="address" with-rsc="disk-clone" with-rsc-role="Master"/>
      <rsc_order id="o1" first="disk-clone" first-action="promote" then="address" then-action="start"/>
      <rsc_location id="l1" rsc="nothing" node="left" score="5"/>
    </constraints>
    <acls/>
    <alerts>
      <alert id="mail" path="/usr/local/bin/mail"/>
    </alerts>
  </configuration>
  <status>
    <node_state id="1" uname="left" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="1">
        <instance_attributes id="status-1">
          <nvpair id="status-1-a" name="pingd" value="1000"/>
          <nvpair id="status-1-b" name="master-disk" value="10000"/>
          <nvpair id="status-1-c" name="fail-count-address" value="2"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="address" class="ocf" provider="heartbeat" type="IPaddr2">
            <lrm_rsc_op id="address_last_0" operation="start" call-id="7" rc-code="0" interval="0"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="2" uname="right" in_ccm="false" crmd="offline" join="down" expected="down"/>
  </status>
</cib>
