#include "views/dialogs/connect/start_cluster_dialog.h"

#include "engine/modules/modules.h"
#include "engine/real/cluster/module.h"
#include "views/common/run/field_error.h"
#include "views/common/run/protocol_translations.h"
#include "views/common/theme/dialog_size.h"
#include "views/common/theme/text.h"
#include "views/dialogs/connect/form_fields.h"

#include <QDialogButtonBox>
#include <QDir>
#include <QFileDialog>
#include <QFormLayout>
#include <QHBoxLayout>
#include <QRegularExpression>
#include <QSignalBlocker>
#include <QToolButton>
#include <QVBoxLayout>

#include <algorithm>

namespace lightcone::dialogs::connect {

using common::theme::Space;

namespace {

std::optional<real::cluster::LocalClusterPlan> clusterIn(const QString& directory)
{
    return modules::loaded<real::cluster::Module>().localClusterIn(directory.toStdString());
}

bool hasFiles(const QString& directory)
{
    return QDir(directory).exists() && !QDir(directory).isEmpty();
}

/// Returns true if the directory is empty, or already contains the requested cluster.
bool suits(const QString& directory, const StartPlan& requested)
{
    const auto held = clusterIn(directory);
    if (!held) {
        return !hasFiles(directory);
    }
    return q(held->protocol) == requested.protocol
        && (held->nodes == 0 || held->nodes == requested.nodes);
}

/// Returns the directory for the requested cluster. If `home` holds a different cluster, the name
/// of a sibling is derived from it: for example, "cluster-paxos-5" next to "cluster". A suffix from
/// an earlier derivation is removed first.
QString directoryFor(const QString& home, const StartPlan& requested)
{
    const auto held = clusterIn(home);
    if (!held || suits(home, requested)) {
        return home;
    }
    auto stem = home;
    stem.remove(QRegularExpression(
        QStringLiteral("-%1(-[0-9]+)*$").arg(QRegularExpression::escape(q(held->protocol)))));
    if (clusterIn(stem) && suits(stem, requested)) {
        return stem;
    }
    stem += u'-' + requested.protocol;
    stem += requested.nodes == 0 ? QString() : QStringLiteral("-%1").arg(requested.nodes);
    auto directory = stem;
    for (int number = 2; !suits(directory, requested); ++number) {
        directory = stem + QStringLiteral("-%1").arg(number);
    }
    return directory;
}

} // namespace

StartClusterDialog::StartClusterDialog(const common::theme::Theme& /*theme*/,
                                       std::vector<ClusterProtocol> offers, const StartPlan& last,
                                       QWidget* parent,
                                       const std::vector<real::systems::SupportedSystem>& systems)
    : QDialog(parent)
    , m_protocols(std::move(offers))
    , m_protocol(new QComboBox(this))
    , m_what(new QLabel(this))
    , m_clusterForm(new QWidget(this))
    , m_nodes(new QSpinBox(m_clusterForm))
    , m_directory(new QLineEdit(m_clusterForm))
    , m_note(new QLabel(this))
{
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("Start a real cluster on this machine"));
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(Space::wide, Space::wide, Space::wide, Space::wide);
    column->setSpacing(Space::medium);
    for (auto* label : {m_what, m_note}) {
        label->setWordWrap(true);
        label->setTextFormat(Qt::PlainText);
        label->setProperty("kind", "muted");
    }
    m_note->setObjectName(QStringLiteral("note"));
    m_note->setTextInteractionFlags(Qt::TextSelectableByMouse);
    m_protocol->setAccessibleName(tr("Protocol or system"));
    m_protocol->setMaxVisibleItems(20);
    column->addWidget(m_protocol);
    column->addWidget(m_what);
    column->addWidget(m_clusterForm);
    makeClusterForm(last);
    makeSystemForms(systems, last.system);
    column->addWidget(m_note);
    column->addStretch(1);
    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Cancel, this);
    m_startButton = buttons->addButton(tr("&Start"), QDialogButtonBox::AcceptRole);
    m_startButton->setDefault(true);
    column->addWidget(buttons);
    setMinimumWidth(520);
    connect(m_directory, &QLineEdit::textChanged, this, &StartClusterDialog::followDirectory);
    connect(m_protocol, &QComboBox::currentIndexChanged, this, &StartClusterDialog::followChoice);
    connect(m_nodes, &QSpinBox::valueChanged, this, &StartClusterDialog::followChoice);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    connect(m_startButton, &QPushButton::clicked, this, &StartClusterDialog::start);
    followDirectory();
    if (const auto index = m_protocol->findData(last.system.section(u' ', 1, 1)); index >= 0) {
        m_protocol->setCurrentIndex(index);
    }
}

void StartClusterDialog::makeClusterForm(const StartPlan& last)
{
    auto* form = FormFields::makeForm(*m_clusterForm);
    for (const auto& offer : m_protocols) {
        m_protocol->addItem(common::run::ProtocolTranslations::text(offer.id.toStdString(),
                                                                    offer.title.toStdString()),
                            offer.id);
    }
    m_protocol->setCurrentIndex(std::max(m_protocol->findData(last.protocol), 0));
    m_nodes->setRange(1, 50);
    m_nodes->setValue(last.nodes);
    form->addRow(tr("&Nodes"), m_nodes);
    auto* row = new QHBoxLayout;
    m_directory->setText(last.directory);
    m_directory->setObjectName(QStringLiteral("directory"));
    auto* browse = new QToolButton(m_clusterForm);
    browse->setText(tr("…"));
    browse->setAccessibleName(tr("Choose a directory"));
    row->addWidget(m_directory, 1);
    row->addWidget(browse);
    auto* where = new QLabel(tr("&Data directory"), m_clusterForm);
    where->setBuddy(m_directory);
    form->addRow(where, row);
    connect(browse, &QToolButton::clicked, this, [this] {
        const auto path =
            QFileDialog::getExistingDirectory(this, windowTitle(), m_directory->text());
        if (!path.isEmpty()) {
            m_directory->setText(path);
        }
    });
}

void StartClusterDialog::makeSystemForms(const std::vector<real::systems::SupportedSystem>& systems,
                                         const QString& last)
{
    if (!systems.empty() && !m_protocols.empty()) {
        m_protocol->insertSeparator(m_protocol->count());
    }
    for (const auto& offer : systems) {
        const auto title =
            common::run::ProtocolTranslations::text(offer.card->id, offer.card->title);
        m_protocol->addItem(offer.missingPackages.empty() ? tr("%1 (real system)").arg(title)
                                                          : tr("%1 (not installed)").arg(title),
                            q(offer.card->id));
        auto* form = m_systems.emplace_back(new SystemForm(offer, last, this));
        layout()->addWidget(form);
        connect(form, &SystemForm::changed, this, &StartClusterDialog::validateInput);
    }
}

SystemForm* StartClusterDialog::chosenSystem() const
{
    const auto found =
        std::ranges::find(m_systems, m_protocol->currentData().toString(), &QObject::objectName);
    return found != m_systems.end() ? *found : nullptr;
}

void StartClusterDialog::start()
{
    if (const auto* system = chosenSystem(); system == nullptr) {
        emit clusterRequested(plan());
    } else if (const auto chosen = system->plan()) {
        emit systemRequested(*chosen, system->clusterLine());
    }
    accept();
}

StartPlan StartClusterDialog::plan() const
{
    const auto index = static_cast<std::size_t>(std::max(m_protocol->currentIndex(), 0));
    const bool counts = index < m_protocols.size() && m_protocols[index].hasNodeCount;
    return {m_protocol->currentData().toString(), counts ? m_nodes->value() : 0,
            QDir::cleanPath(m_directory->text().trimmed())};
}

void StartClusterDialog::followChoice()
{
    const QSignalBlocker quiet(m_directory);
    if (chosenSystem() == nullptr) {
        m_directory->setText(directoryFor(m_home, plan()));
    }
    validateInput();
    if (isVisible()) {
        layout()->activate();
        resize(width(), layout()->totalHeightForWidth(width()));
    }
}

void StartClusterDialog::followDirectory()
{
    m_home = plan().directory;
    if (const auto held = clusterIn(m_home)) {
        const QSignalBlocker quietProtocol(m_protocol);
        const QSignalBlocker quietNodes(m_nodes);
        if (const auto index = m_protocol->findData(q(held->protocol)); index >= 0) {
            m_protocol->setCurrentIndex(index);
        }
        m_nodes->setValue(held->nodes == 0 ? m_nodes->value() : held->nodes);
    }
    validateInput();
}

void StartClusterDialog::validateInput()
{
    const auto* system = chosenSystem();
    m_clusterForm->setHidden(system != nullptr);
    for (auto* form : m_systems) {
        form->setHidden(system == nullptr || form != system);
    }
    if (system != nullptr) {
        m_what->setText(tr(
            "Runs the unmodified system on this machine, with a proxy on each link. When you open "
            "another run or close the window, its processes stop and its data is deleted."));
        m_note->setText(system->note());
        common::theme::growToFitContents(*this);
        m_startButton->setEnabled(system->plan().has_value());
        return;
    }
    m_what->setText(tr("Runs real processes on this machine, with real sockets and disks. When you "
                       "open another run or close the window, they stop and their data is kept."));
    const auto requested = plan();
    const auto& directory = requested.directory;
    const bool full = !suits(directory, requested);
    const bool again = !full && hasFiles(directory);
    m_nodes->setEnabled(requested.nodes != 0);
    const bool absolute = QDir::isAbsolutePath(directory);
    const auto error = full
        ? tr("This directory contains other files. Choose an empty or new directory.")
        : !absolute ? tr("Choose a directory.")
                    : QString();
    common::run::setFieldError(*m_directory, error);
    m_note->setText(!error.isEmpty() ? QString()
                        : again
                        ? tr("The cluster in this directory is restarted with its data.")
                        : tr("The nodes' certificates and data will be stored in this directory."));
    common::theme::growToFitContents(*this);
    m_startButton->setEnabled(absolute && !full && !m_protocols.empty());
}

} // namespace lightcone::dialogs::connect
