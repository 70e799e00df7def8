/// Talma in a Spring Boot application: the actor system starts and closes together with the
/// application.
///
/// ## For programs
///
/// Declare each [ActorType][dev.talma.ActorType], workflow type and topic type as a bean. Other
/// beans then inject [ActorRefs], [WorkflowRefs] and [TopicRefs].
///
/// For settings that have no property, declare a [SystemSettingsCustomizer] or a
/// [ClusterSettingsCustomizer]. An [ActorSystemFactory] replaces the creation of the system.
///
/// ## Plumbing
///
/// The auto-configurations, [CurrentTransaction] and [SecurityReset] are public for Spring and
/// Talma. A program does not call them.
@NullMarked
package dev.talma.spring;

import org.jspecify.annotations.NullMarked;
