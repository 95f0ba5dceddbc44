#pragma once

#include "engine/real/cluster/source/cluster_monitor.h"
#include "engine/real/cluster/source/connect.h"
#include "engine/real/cluster/source/local_cluster.h"

namespace lightcone::cluster {

/// The functions for real nodes, for a program that loads them with modules::load().
struct Module
{
    static constexpr const char* name = "cluster";

    decltype(&session::readConnectPlan) readConnectPlan;
    decltype(&session::wrongAddress) wrongAddress;
    decltype(&session::needsPassphrase) needsPassphrase;
    decltype(&session::connect) connect;
    decltype(&session::monitorCluster) monitorCluster;
    decltype(&cluster::ageText) ageText;
    decltype(&session::startLocalCluster) startLocalCluster;
    decltype(&session::localClusterIn) localClusterIn;
};

} // namespace lightcone::cluster
