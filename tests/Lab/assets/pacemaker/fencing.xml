<configuration>
  <crm_config>
    <cluster_property_set id="options">
      <nvpair id="options-stonith" name="stonith-enabled" value="true"/>
    </cluster_property_set>
  </crm_config>
  <resources>
    <primitive id="bmc" class="stonith" type="fence_lab">
      <instance_attributes id="bmc-parameters">
        <nvpair id="bmc-hosts" name="pcmk_host_list" value="n1 n2 n3"/>
      </instance_attributes>
    </primitive>
  </resources>
  <rsc_defaults>
    <meta_attributes id="defaults">
      <nvpair id="defaults-stickiness" name="resource-stickiness" value="100"/>
    </meta_attributes>
  </rsc_defaults>
</configuration>
