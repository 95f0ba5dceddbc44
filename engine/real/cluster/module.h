#pragma once

#include "engine/real/cluster/source/cluster_monitor.h"
#include "engine/real/cluster/source/connect.h"
#include "engine/real/cluster/source/local_cluster.h"

namespace lightcone::real::cluster {

/// The entry points for real nodes, for a program that loads this module with modules::load().
struct Module
{
    static constexpr const char* name = "cluster";

    decltype(&cluster::readConnectPlan) readConnectPlan;
    decltype(&cluster::addressError) addressError;
    decltype(&cluster::needsPassphrase) needsPassphrase;
    decltype(&cluster::connect) connect;
    decltype(&cluster::monitorCluster) monitorCluster;
    decltype(&cluster::ageText) ageText;
    decltype(&cluster::startLocalCluster) startLocalCluster;
    decltype(&cluster::localClusterIn) localClusterIn;
};

} // namespace lightcone::real::cluster
